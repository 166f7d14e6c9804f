import { useRef, useState } from 'react'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import { AgentMap } from '../../components/agent-map/AgentMap.tsx'
import { describeAgentCell } from '../../components/agent-map/summary.ts'
import styles from './ClusterSharingPage.module.css'
import type { SharingSnapshot } from './history.ts'
import { SHARING_FRAMEWORK_STYLES } from './styles.ts'
import { SHARING_AGENT_COUNT } from './workload.ts'

/** Shows every agent at the playhead's time. */
export function SharingAgentMap({ moment, now_s }: { moment: SharingSnapshot; now_s: number }) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const [selected, setSelected] = useState<string>()
  const cell = moment.cells.find(({ name }) => name === selected)
  return (
    <section className={styles.agents} aria-labelledby="agents">
      <h2 id="agents">
        The {SHARING_AGENT_COUNT} agents at {now_s} s
      </h2>
      <p data-chosen={selected}>{cell ? describeAgentCell(cell) : 'Select an agent to see which framework uses it.'}</p>
      <div ref={box} className={styles.map}>
        {size && (
          <AgentMap
            cells={moment.cells}
            identities={SHARING_FRAMEWORK_STYLES}
            size={size}
            selected={selected}
            onChoose={setSelected}
          />
        )}
      </div>
    </section>
  )
}
