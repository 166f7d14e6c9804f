import { useRef } from 'react'
import { comparedDhtTitle } from '../../../../experiments/overlays/dhtAdapters.ts'
import { useElementSize } from '../../../../ui/hooks/useElementSize.ts'
import styles from './DhtCompareTimeline.module.css'
import { type DhtLookupComparison, getLookupHopsAtStep } from './model/lookupComparison.ts'
import { formatDhtStepLabel } from './model/narration.ts'

const CHARACTER_WIDTH = 8

/** Draws the paths of the five lookups above the slider. A step shows a symbol if its node IDs do not fit. */
export function DhtLookupLanes({ comparison, step }: { comparison: DhtLookupComparison; step: number }) {
  const frame = useRef<HTMLDivElement>(null)
  const stepWidth = (useElementSize(frame)?.width ?? 0) / comparison.end
  const positionOf = (at: number) => `${(100 * at) / comparison.end}%`
  return (
    <div className={styles.lanes} ref={frame} aria-hidden="true">
      {comparison.runs.map((lookup) => (
        <div key={lookup.name}>
          <em>{comparedDhtTitle(lookup.name)}</em>
          <hr style={{ width: positionOf(lookup.end) }} />
          <hr style={{ width: positionOf(Math.min(step, lookup.end)) }} data-when="past" />
          {Array.from({ length: lookup.end + 1 }, (_, at) => {
            const label = formatDhtStepLabel(lookup, at)
            const symbol =
              at === lookup.end
                ? '|'
                : getLookupHopsAtStep(lookup, at)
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
