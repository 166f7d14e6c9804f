import { useRef } from 'react'
import { comparedDhtTitle } from '../../../../experiments/overlays/dhtAdapters.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import styles from './DhtCompareTimeline.module.css'
import { type DhtLookupComparison, getLookupHopsAtStep } from './model/lookupComparison.ts'
import { formatDhtStepLabel } from './model/narration.ts'

const CHARACTER_WIDTH = 8

/** Draws the paths of the five lookups above the slider. A step shows a symbol if its node IDs do not fit. */
export function DhtLookupLanes({ race, step }: { race: DhtLookupComparison; step: number }) {
  const frame = useRef<HTMLDivElement>(null)
  const stepWidth = (useElementSize(frame)?.width ?? 0) / race.end
  const positionOf = (at: number) => `${(100 * at) / race.end}%`
  return (
    <div className={styles.lanes} ref={frame} aria-hidden="true">
      {race.runs.map((trip) => (
        <div key={trip.name}>
          <em>{comparedDhtTitle(trip.name)}</em>
          <hr style={{ width: positionOf(trip.end) }} />
          <hr style={{ width: positionOf(Math.min(step, trip.end)) }} data-when="past" />
          {Array.from({ length: trip.end + 1 }, (_, at) => {
            const label = formatDhtStepLabel(trip, at)
            const symbol =
              at === trip.end
                ? '|'
                : getLookupHopsAtStep(trip, at)
                    .map(({ isUnanswered }) => (isUnanswered ? '×' : '•'))
                    .join('')
            return (
              <span
                key={at}
                style={{ left: positionOf(at) }}
                data-when={at < step ? 'past' : at === step ? 'now' : undefined}
              >
                {at === 0 || (label.length + 1) * CHARACTER_WIDTH < stepWidth ? label : symbol}
              </span>
            )
          })}
        </div>
      ))}
    </div>
  )
}
