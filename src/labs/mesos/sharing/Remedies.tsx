import { Check } from 'lucide-react'
import { Button } from '../../../ui/Button.tsx'
import { type History, nextMinute } from './history.ts'
import { AGENTS, type Applied, REMEDIES, type Remedy } from './load.ts'
import styles from './Remedies.module.css'
import type { Futures } from './useHistories.ts'
import { REASONS, REMEDY_WORDS } from './words.ts'

/**
 * Lists the remedies for Hadoop's starvation, each with the average number of agents that Hadoop would get in the next
 * minute.
 */
export function Remedies({
  history,
  forecasts,
  now_s,
  earliest_s,
  tried,
  applied,
  onTry,
  onApply,
  onUndo,
}: {
  history: History
  forecasts: Futures
  now_s: number
  /** The earliest time at which a remedy can be previewed or applied. */
  earliest_s: number
  tried: Remedy | undefined
  applied: readonly Applied[]
  onTry: (remedy: Remedy | undefined) => void
  onApply: (remedy: Remedy) => void
  onUndo: () => void
}) {
  const last = applied.at(-1)
  const canApply = tried !== undefined && forecasts[tried] !== undefined
  return (
    <section className={styles.remedies} aria-labelledby="remedies">
      <h2 id="remedies">Ways to help Hadoop</h2>
      <p className={styles.unit}>Average agents for Hadoop, next minute</p>
      <ul className={styles.list}>
        {[undefined, ...REMEDIES].map((remedy) => {
          const done = applied.find((one) => one.remedy === remedy)
          if (done !== undefined)
            return (
              <li key={done.remedy} data-remedy={done.remedy} data-applied>
                <span className={styles.applied}>
                  <Check size={18} aria-hidden="true" />
                  {REMEDY_WORDS[done.remedy]}
                </span>
                <b>from {done.at_s} s</b>
              </li>
            )
          const future = remedy === undefined ? history : forecasts[remedy]
          const agents = future && nextMinute(future, now_s)
          return (
            <li key={remedy ?? 'nothing'} data-remedy={remedy ?? 'nothing'}>
              <label>
                <input type="radio" name="remedy" checked={tried === remedy} onChange={() => onTry(remedy)} />
                {remedy === undefined ? (last ? 'No further change' : 'No change') : REMEDY_WORDS[remedy]}
              </label>
              <span className={styles.bar} aria-hidden="true">
                <span style={{ width: `${((agents ?? 0) / AGENTS) * 100}%` }} />
              </span>
              <b>{agents ?? '…'}</b>
            </li>
          )
        })}
      </ul>
      <div className={styles.do}>
        <Button weight="solid" disabled={!canApply} onClick={() => tried !== undefined && onApply(tried)}>
          Apply at {now_s} s
        </Button>
        {last && <Button onClick={onUndo}>Undo the change at {last.at_s} s</Button>}
      </div>
      <p className={styles.why}>
        {now_s < earliest_s
          ? `You can make a change from ${earliest_s} s onward.`
          : REASONS[tried ?? last?.remedy ?? 'nothing']}
      </p>
    </section>
  )
}
