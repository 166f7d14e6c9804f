import type { LaneSource } from '../../scene/timeline/spaceTimeLayout.ts'
import { usePlayer } from '../../store/player/player.ts'
import { firstPlaybackStop, nextPlaybackStop } from '../../store/player/stops.ts'
import { useSession } from '../../store/session/session.ts'
import { BranchPicker } from './controls/BranchPicker.tsx'
import { PlaybackControls } from './controls/PlaybackControls.tsx'
import { StepCounter } from './controls/StepCounter.tsx'
import { SteppingModeSwitch } from './controls/SteppingModeSwitch.tsx'
import { UndoButton } from './controls/UndoButton.tsx'
import { RecordingProgress } from './RecordingProgress.tsx'
import styles from './Timeline.module.css'
import { TimelinePlot } from './TimelinePlot.tsx'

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
