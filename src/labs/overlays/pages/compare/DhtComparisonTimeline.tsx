import { range } from 'd3-array'
import type { ReactNode } from 'react'
import { getDhtDisplayName } from '../../../../experiments/overlays/dhtAdapters.ts'
import type { LookupComparedAcrossDhts } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { getLookupHopsAtStep } from '../../../../page-models/overlays/compare/lookupComparison.ts'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import { PlayButton } from '../../../../ui/controls/PlayButton.tsx'
import { TimelineNavigationButtons } from '../../../../ui/controls/TimelineNavigationButtons.tsx'
import { useMeasuredWidth } from '../../../../ui/hooks/useElementSize.ts'
import { LabPageTimeline } from '../../../../ui/page/LabPageFrame.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
import styles from './DhtComparisonTimeline.module.css'
import { formatDhtStepLabel } from './model/narration.ts'

/**
 * Draws the paths of the five lookups above the slider. Each step lists the contacted nodes, or shows one symbol for
 * each node if their IDs do not fit.
 */
function DhtLookupLanes({ comparison, step }: { comparison: LookupComparedAcrossDhts; step: number }) {
  const [frame, frameWidth] = useMeasuredWidth()
  const stepWidth = frameWidth / comparison.end
  const positionOf = (at: number) => `${(100 * at) / comparison.end}%`
  return (
    <div className={styles.lanes} ref={frame} aria-hidden="true">
      {comparison.runs.map((lookup) => (
        <div key={lookup.name}>
          <em>{getDhtDisplayName(lookup.name)}</em>
          <hr style={{ width: positionOf(lookup.end) }} />
          <hr style={{ width: positionOf(Math.min(step, lookup.end)) }} data-when="past" />
          {range(lookup.end + 1).map((at) => {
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
                {at === 0 || estimateTextWidth(label, 13) + 8 < stepWidth ? label : symbol}
              </span>
            )
          })}
        </div>
      ))}
    </div>
  )
}

/** How long playback shows each step. */
const STEP_DURATION_ms = 1100

interface DhtComparisonTimelineProps {
  comparison: LookupComparedAcrossDhts
  step: number
  onGo(step: number): void
  children: ReactNode
}

/** The playback controls and the slider, which move all five lookups together. */
export function DhtComparisonTimeline({ comparison, step, onGo, children }: DhtComparisonTimelineProps) {
  const stops = range(comparison.end + 1)
  const milestones = stops.filter((stop) => comparison.runs.some(({ end }) => end === stop))
  const { moves, playing, goTo } = usePagePlayback(
    { stops, milestones, now: step, last: comparison.end },
    STEP_DURATION_ms,
    onGo,
  )
  return (
    <LabPageTimeline className={styles.bar} data-aside>
      <div className={styles.moves}>
        <p>
          <b>Step {step}</b> of {comparison.end}
        </p>
        <TimelineNavigationButtons moves={moves} milestone="answer">
          <PlayButton playing={playing} onClick={moves.play} />
        </TimelineNavigationButtons>
      </div>
      <div className={styles.track}>
        <DhtLookupLanes comparison={comparison} step={step} />
        <input
          type="range"
          aria-label="Step"
          aria-valuetext={`${step} of ${comparison.end}`}
          max={comparison.end}
          value={step}
          onChange={({ target }) => goTo(target.valueAsNumber)}
        />
      </div>
      {children}
    </LabPageTimeline>
  )
}
