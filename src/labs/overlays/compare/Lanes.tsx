import { useRef } from 'react'
import { comparedDhtTitle } from '../../../experiments/overlays/contenders.ts'
import { useElementSize } from '../../../ui/useSize.ts'
import styles from './HopBar.module.css'
import { legsAt, type Race } from './race.ts'
import { stopAt } from './words.ts'

const LETTER = 8

/** Draws the paths of the five lookups above the slider. A step shows a symbol if its node IDs do not fit. */
export function Lanes({ race, step }: { race: Race; step: number }) {
  const frame = useRef<HTMLDivElement>(null)
  const room = (useElementSize(frame)?.width ?? 0) / race.end
  const along = (at: number) => `${(100 * at) / race.end}%`
  return (
    <div className={styles.lanes} ref={frame} aria-hidden="true">
      {race.runs.map((trip) => (
        <div key={trip.name}>
          <em>{comparedDhtTitle(trip.name)}</em>
          <hr style={{ width: along(trip.end) }} />
          <hr style={{ width: along(Math.min(step, trip.end)) }} data-when="past" />
          {Array.from({ length: trip.end + 1 }, (_, at) => {
            const words = stopAt(trip, at)
            const mark =
              at === trip.end
                ? '|'
                : legsAt(trip, at)
                    .map(({ isUnanswered }) => (isUnanswered ? '×' : '•'))
                    .join('')
            return (
              <span
                key={at}
                style={{ left: along(at) }}
                data-when={at < step ? 'past' : at === step ? 'now' : undefined}
              >
                {at === 0 || (words.length + 1) * LETTER < room ? words : mark}
              </span>
            )
          })}
        </div>
      ))}
    </div>
  )
}
