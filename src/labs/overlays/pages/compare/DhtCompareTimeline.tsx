import type { ReactNode } from 'react'
import { PlayButton } from '../../../../ui/controls/PlayButton.tsx'
import { StepButtons } from '../../../../ui/controls/StepButtons.tsx'
import { usePagePlayback } from '../../../../ui/page/usePagePlayback.ts'
import styles from './DhtCompareTimeline.module.css'
import { DhtLookupLanes } from './DhtLookupLanes.tsx'
import type { DhtLookupComparison } from './model/lookupComparison.ts'

/** How long playback shows each step. */
const STEP_DURATION_ms = 1100

/** The playback controls and the slider, which move all five lookups together. */
export function DhtCompareTimeline({
  comparison,
  step,
  onGo,
  children,
}: {
  comparison: DhtLookupComparison
  step: number
  onGo(step: number): void
  children: ReactNode
}) {
  const stops = Array.from({ length: comparison.end + 1 }, (_, i) => i)
  const milestones = stops.filter((stop) => comparison.runs.some(({ end }) => end === stop))
  const { moves, playing, goTo } = usePagePlayback(
    { stops, milestones, now: step, last: comparison.end },
    STEP_DURATION_ms,
    onGo,
  )
  return (
    <section className={styles.bar} aria-label="Timeline" data-aside>
      <div className={styles.moves}>
        <p>
          <b>Step {step}</b> of {comparison.end}
        </p>
        <StepButtons moves={moves} milestone="answer">
          <PlayButton playing={playing} onClick={moves.play} />
        </StepButtons>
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
    </section>
  )
}
