import type { LaneSource } from '../../scene/spaceTime.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { firstPlaybackStop, nextPlaybackStop } from '../../store/stops.ts'
import { BranchPicker } from './BranchPicker.tsx'
import { StepCounter } from './Count.tsx'
import { SteppingModeSwitch } from './ModeSwitch.tsx'
import { TimelinePlot } from './Plot.tsx'
import { RecordingProgress } from './RecordingProgress.tsx'
import styles from './Timeline.module.css'
import { PlaybackControls } from './Transport.tsx'
import { UndoButton } from './UndoButton.tsx'

/**
 * The bar at the bottom of the page. The step counter and the playback controls are on the left. The space-time diagram
 * and the scrubber are on the right and share one axis.
 *
 * @param lab Provides the lanes. Every `Lab` is a `LaneSource`.
 */
export function Timeline({ lab }: { lab: LaneSource }) {
  const opened = useSession((session) => session.opened)
  const pace = usePlayer((player) => player.steppingMode)
  if (opened === undefined) return <section className={styles.timeline} aria-label="Timeline" />
  return (
    <section
      className={styles.timeline}
      aria-label="Timeline"
      data-step={opened.cursor}
      data-steps={opened.length}
      data-pace={pace}
      data-branch={opened.branch}
    >
      <div className={styles.left}>
        <div className={styles.count}>
          <StepCounter opened={opened} />
          <BranchPicker opened={opened} />
          <UndoButton />
        </div>
        <div className={styles.controls}>
          <SteppingModeSwitch opened={opened} />
          <PlaybackControls
            atStart={opened.cursor === firstPlaybackStop(opened, pace)}
            atLastStop={nextPlaybackStop(opened) <= opened.cursor && !opened.isRecording}
          />
        </div>
      </div>
      <RecordingProgress opened={opened} />
      <TimelinePlot opened={opened} lab={lab} />
    </section>
  )
}
