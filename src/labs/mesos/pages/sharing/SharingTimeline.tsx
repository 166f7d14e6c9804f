import { Pause, Play } from 'lucide-react'
import { Button } from '../../../../ui/controls/Button.tsx'
import { StepButtons } from '../../../../ui/controls/StepButtons.tsx'
import { createTimelineMoves } from '../../../../ui/page/timelineMoves.ts'
import { useStepKeys } from '../../../../ui/page/useStepKeys.ts'
import styles from './SharingTimeline.module.css'
import { SHARING_END_s, SHARING_EVENTS } from './workload.ts'

/** The length of one manual step. */
const STEP_s = 5

/** Controls the playhead with buttons, keys, a slider and autoplay. */
export function SharingTimeline({
  now_s,
  playing,
  applied_s,
  onGo,
  onPlay,
}: {
  now_s: number
  playing: boolean
  /** The times at which remedies were applied. */
  applied_s: readonly number[]
  onGo: (to_s: number) => void
  onPlay: () => void
}) {
  const milestones = [...SHARING_EVENTS.map(({ at_s }) => at_s), ...applied_s]
  const neighbors = [Math.max(0, now_s - STEP_s), Math.min(SHARING_END_s, now_s + STEP_s)] as const
  const moves = createTimelineMoves(SHARING_END_s, milestones, now_s, onGo, neighbors)
  useStepKeys({ ...moves, play: onPlay })
  return (
    <section className={styles.bar} aria-label="Timeline">
      <div className={styles.track}>
        <input
          type="range"
          aria-label="Time"
          aria-valuetext={`${now_s} of ${SHARING_END_s} seconds`}
          min={0}
          max={SHARING_END_s}
          step={1}
          value={now_s}
          onChange={({ currentTarget }) => onGo(currentTarget.valueAsNumber)}
        />
        <ul className={styles.events}>
          {SHARING_EVENTS.map(({ at_s, words }) => (
            <li key={at_s} style={{ left: `${(at_s / SHARING_END_s) * 100}%` }}>
              {words}
            </li>
          ))}
        </ul>
      </div>
      <div className={styles.moves} data-aside>
        <StepButtons moves={moves} milestone="event">
          <Button
            weight="solid"
            className={styles.play}
            aria-label={playing ? 'Pause' : 'Play'}
            title={`${playing ? 'Pause' : 'Play'} (Space)`}
            onClick={onPlay}
          >
            {playing ? <Pause size={19} aria-hidden="true" /> : <Play size={19} aria-hidden="true" />}
          </Button>
        </StepButtons>
        <p>
          <b>{now_s} s</b> of {SHARING_END_s} s
        </p>
      </div>
    </section>
  )
}
