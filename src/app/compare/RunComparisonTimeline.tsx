import { Link } from 'lucide-react'
import { compareNumbers } from '../../engine/text/collections.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { PlayButton } from '../../ui/controls/PlayButton.tsx'
import { TimelineNavigationButtons } from '../../ui/controls/TimelineNavigationButtons.tsx'
import { createPageNavigationHandlers } from '../../ui/page/timelineMoves.ts'
import { useAutoplay } from '../../ui/page/useAutoplay.ts'
import { useTimelineKeyboardShortcuts } from '../../ui/page/useTimelineKeyboardShortcuts.ts'
import { copyPageLink } from '../routing/links.ts'
import styles from './RunComparisonTimeline.module.css'
import { type ComparisonTimelineProps, RunDivergenceTrack } from './RunDivergenceTrack.tsx'

/** The playback time per step, long enough to read the narration of both runs. */
const STEP_ms = 2000

/** A timeline that steps through both runs together. */
export function RunComparisonTimeline({ pairing, position, revealedUntil, onSeek }: ComparisonTimelineProps) {
  const { length } = pairing.alignment
  const [playing, setPlaying] = useAutoplay(STEP_ms, () => {
    onSeek(Math.min(length, position + 1))
    return position + 1 < length
  })
  const seek = (to: number) => {
    setPlaying(false)
    onSeek(to)
  }
  const play = () => {
    if (position === length) onSeek(0)
    setPlaying(!playing)
  }
  const stops = [...pairing.divergences.map(({ from }) => from), ...pairing.actions.map((action) => action.position)]
  const moves = createPageNavigationHandlers(length, stops.sort(compareNumbers), position, seek)
  useTimelineKeyboardShortcuts({ ...moves, play })
  return (
    <section className={styles.timeline} aria-label="Timeline">
      <div className={styles.buttons}>
        <TimelineNavigationButtons moves={moves} milestone="action or point where the runs diverge">
          <PlayButton playing={playing} onClick={play} />
        </TimelineNavigationButtons>
      </div>
      <p className={styles.count} style={{ width: `${2 * formatWithSeparators(length).length + 7}ch` }}>
        <b>Step {formatWithSeparators(position)}</b> of {formatWithSeparators(length)}
      </p>
      <RunDivergenceTrack pairing={pairing} position={position} revealedUntil={revealedUntil} onSeek={seek} />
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
