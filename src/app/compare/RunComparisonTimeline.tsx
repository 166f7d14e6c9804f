import { Link } from 'lucide-react'
import { compareNumbers } from '../../engine/text/collections.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { PlayButton } from '../../ui/controls/PlayButton.tsx'
import { TimelineNavigationButtons } from '../../ui/controls/TimelineNavigationButtons.tsx'
import { usePagePlayback } from '../../ui/page/usePagePlayback.ts'
import { copyPageLink } from '../routing/shareLinks.ts'
import styles from './RunComparisonTimeline.module.css'
import { type ComparisonTimelineProps, RunDivergenceTrack } from './RunDivergenceTrack.tsx'

/** The playback time per step, long enough to read the narration of both runs. */
const STEP_ms = 2000

/** A timeline that steps through both runs together. */
export function RunComparisonTimeline({ pairing, position, revealedUntil, onSeek }: ComparisonTimelineProps) {
  const { length } = pairing.alignment
  const stops = [...pairing.divergences.map(({ from }) => from), ...pairing.actions.map((action) => action.position)]
  const { moves, playing, goTo } = usePagePlayback({
    now: position,
    last: length,
    milestones: stops.sort(compareNumbers),
    interval_ms: STEP_ms,
    onGo: onSeek,
  })
  return (
    <section className={styles.timeline} aria-label="Timeline">
      <div className={styles.buttons}>
        <TimelineNavigationButtons moves={moves} milestone="action or point where the runs diverge">
          {moves.play && <PlayButton playing={playing} onClick={moves.play} />}
        </TimelineNavigationButtons>
      </div>
      <p className={styles.count} style={{ width: `${2 * formatWithSeparators(length).length + 7}ch` }}>
        <b>Step {formatWithSeparators(position)}</b> of {formatWithSeparators(length)}
      </p>
      <RunDivergenceTrack pairing={pairing} position={position} revealedUntil={revealedUntil} onSeek={goTo} />
      <div className={styles.tools}>
        <Button
          weight="quiet"
          aria-label="Copy link to this comparison"
          title="Copy link to this comparison"
          onClick={() => void copyPageLink('both runs at this step')}
          data-aside
        >
          <Link size={18} />
        </Button>
      </div>
    </section>
  )
}
