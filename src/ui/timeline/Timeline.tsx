import type { LaneSource } from '../../scene/spaceTime.ts'
import { usePlayer } from '../../store/player.ts'
import { useSession } from '../../store/session.ts'
import { nextStop } from '../../store/stops.ts'
import { BranchPicker } from './BranchPicker.tsx'
import { Count } from './Count.tsx'
import { PaceButton } from './PaceButton.tsx'
import { Plot } from './Plot.tsx'
import picker from './pickers.module.css'
import { RecordingProgress } from './RecordingProgress.tsx'
import styles from './Timeline.module.css'
import { Transport } from './Transport.tsx'
import { UndoButton } from './UndoButton.tsx'

/**
 * The bottom of the page: count and transport on the left; on the right the space-time diagram and the scrubber
 * on one shared axis.
 *
 * @param lab says which lanes there are. Every `Lab` does.
 */
export function Timeline({ lab }: { lab: LaneSource }) {
  const opened = useSession((session) => session.opened)
  const pace = usePlayer((player) => player.pace)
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
        <Count opened={opened} />
        <RecordingProgress opened={opened} />
        <div className={`${picker.row} ${styles.pickers}`}>
          <BranchPicker opened={opened} />
          <UndoButton />
          <PaceButton opened={opened} className={`${picker.undo} ${picker.pace}`} />
        </div>
        <Transport
          atStart={opened.cursor === 0}
          atEnd={opened.cursor >= opened.length}
          atLastStop={nextStop(opened) <= opened.cursor}
        />
      </div>
      <Plot opened={opened} lab={lab} />
    </section>
  )
}
