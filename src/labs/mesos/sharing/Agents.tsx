import { useRef, useState } from 'react'
import { useElementSize } from '../../../ui/useSize.ts'
import { AgentMap } from '../agents/AgentMap.tsx'
import { cellWords } from '../agents/words.ts'
import type { Moment } from './history.ts'
import { AGENTS } from './load.ts'
import { IDENTITIES } from './looks.ts'
import styles from './SharingPage.module.css'

/** Shows every agent at the playhead's time. */
export function Agents({ moment, now_s }: { moment: Moment; now_s: number }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const [selected, setSelected] = useState<string>()
  const cell = moment.cells.find(({ name }) => name === selected)
  return (
    <section className={styles.agents} aria-labelledby="agents">
      <h2 id="agents">
        The {AGENTS} agents at {now_s} s
      </h2>
      <p data-chosen={selected}>{cell ? cellWords(cell) : 'Select an agent to see which framework uses it.'}</p>
      <div ref={box} className={styles.map}>
        {size && (
          <AgentMap
            cells={moment.cells}
            identities={IDENTITIES}
            size={size}
            selected={selected}
            onChoose={setSelected}
          />
        )}
      </div>
    </section>
  )
}
