import { Link, Monitor } from 'lucide-react'
import { useView } from '../../store/view.ts'
import { Button } from '../../ui/controls/Button.tsx'
import { PlayButton } from '../../ui/controls/PlayButton.tsx'
import { StepButtons } from '../../ui/controls/StepButtons.tsx'
import { createTimelineMoves } from '../../ui/page/timelineMoves.ts'
import { useAutoplay } from '../../ui/page/useAutoplay.ts'
import { useStepKeys } from '../../ui/page/useStepKeys.ts'
import { formatGroupedNumber } from '../../ui/timeline/timelineText.ts'
import { copyPageLink } from '../routing/links.ts'
import { DivergenceTrack } from './DivergenceTrack.tsx'
import styles from './RunComparisonTimeline.module.css'
import type { RunPairing } from './runPairing.ts'

/** The playback time per step, long enough to read the narration of both runs. */
const STEP_ms = 2000

interface Props {
  readonly pairing: RunPairing
  readonly position: number
  /** The last position that may be revealed. Predict mode hides later positions. */
  readonly revealedUntil: number
  onSeek(position: number): void
}

/** A timeline that steps through both runs together. */
export function RunComparisonTimeline({ pairing, position, revealedUntil, onSeek }: Props) {
  const { length } = pairing.alignment
  const presenting = useView((view) => view.presenting)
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
  const moves = createTimelineMoves(
    length,
    stops.sort((a, b) => a - b),
    position,
    seek,
  )
  useStepKeys({ ...moves, play })
  return (
    <section className={styles.timeline} aria-label="Timeline">
      <div className={styles.buttons}>
        <StepButtons moves={moves} milestone="action or point where the runs diverge">
          <PlayButton playing={playing} onClick={play} />
        </StepButtons>
      </div>
      <p className={styles.count} style={{ width: `${2 * formatGroupedNumber(length).length + 7}ch` }}>
        <b>Step {formatGroupedNumber(position)}</b> of {formatGroupedNumber(length)}
      </p>
      <DivergenceTrack pairing={pairing} position={position} revealedUntil={revealedUntil} onSeek={seek} />
      <div className={styles.tools}>
        <Button
          weight="quiet"
          aria-label="Copy link to this comparison"
          title="Copy link to this comparison"
          onClick={() => void copyPageLink('both runs at this step')}
          data-aside
        >
          <Link size={18} aria-hidden="true" />
        </Button>
        <Button
          weight="quiet"
          aria-label="Present"
          title="Presenter mode (P)"
          aria-pressed={presenting}
          onClick={() => useView.getState().present(!presenting)}
        >
          <Monitor size={18} aria-hidden="true" />
        </Button>
      </div>
    </section>
  )
}
