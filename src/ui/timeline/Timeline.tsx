import { GitBranch, Undo2 } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import type { TimelineLaneProvider } from '../../scene/timeline/spaceTimeLayout.ts'
import { openComparisonPage } from '../../store/compareSide.ts'
import { usePlayer, useSteppingMode } from '../../store/player/player.ts'
import { getEarliestStepToRewindTo, getNextStepForPlayback } from '../../store/player/stops.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun, useSession } from '../../store/session/session.ts'
import { entryToUndo } from '../../store/session/undoHistory.ts'
import menu from '../menus/ContextMenu.module.css'
import { MenuContent } from '../menus/ContextMenu.tsx'
import { BranchMenuItems, describeBranch } from './controls/BranchMenuItems.tsx'
import { PlaybackControls } from './controls/PlaybackControls.tsx'
import picker from './controls/pickers.module.css'
import { SteppingModeSwitch } from './controls/SteppingModeSwitch.tsx'
import { formatStepPosition, getStepCounterText } from './controls/stepCounterText.ts'
import { describeUndoEntry, undoLastAction } from './controls/undoRedo.ts'
import { RecordingProgress } from './RecordingProgress.tsx'
import styles from './Timeline.module.css'
import { TimelinePlot } from './TimelinePlot.tsx'
import { formatInFlightCount, formatShortSimulatedTime } from './timelineText.ts'

/** If the step counter's text has more characters than this, it gets a smaller font. */
const MAX_CHARACTERS = 17

/** Shows the position in the run, such as "Key step 6 of 8" or "Step 8 of 16", and the simulated time. */
function StepCounter({ opened }: { opened: LoadedRun }) {
  const { cursor, frame } = opened
  const mode = useSteppingMode()
  const targetKeyStep = usePlayer((player) => player.targetKeyStep)
  const { position, total = '' } = getStepCounterText(opened, mode, targetKeyStep ?? cursor)
  return (
    <>
      <p
        className={styles.steps}
        title={`${formatStepPosition(opened)} in All messages. ${formatInFlightCount(frame.inFlight.length)}.`}
        data-counter
        data-long={position.length + total.length > MAX_CHARACTERS || undefined}
      >
        <b>{position}</b> {total}
      </p>
      <p className={styles.time} title="Simulated time">
        t = {formatShortSimulatedTime(frame.now_us)}
      </p>
    </>
  )
}

/**
 * The bar at the bottom of the page. The step counter and the playback controls are on the left. The space-time diagram
 * and the scrubber are on the right and share one axis.
 *
 * @param lab Provides the lanes. Every `Lab` is a `TimelineLaneProvider`.
 * @param hidesDiagram Set while the stage shows a space-time diagram of its own.
 */
export function Timeline({ lab, hidesDiagram = false }: { lab: TimelineLaneProvider; hidesDiagram?: boolean }) {
  const opened = useLoadedRun()
  const mode = useSteppingMode()
  if (opened === undefined) return <section className={styles.timeline} aria-label="Timeline" />
  return (
    <section
      className={styles.timeline}
      aria-label="Timeline"
      data-step={opened.cursor}
      data-steps={opened.length}
      data-pace={mode}
      data-branch={opened.branch}
      data-no-diagram={hidesDiagram || undefined}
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
            atStart={opened.cursor === getEarliestStepToRewindTo(opened, mode)}
            atLastStop={getNextStepForPlayback(opened) <= opened.cursor && !opened.isRecording}
          />
        </div>
      </div>
      <RecordingProgress opened={opened} />
      <TimelinePlot opened={opened} lab={lab} hidesDiagram={hidesDiagram} />
    </section>
  )
}

/** Undoes the user's last action. Renders nothing if there is nothing to undo. */
function UndoButton() {
  const entry = useSession((session) => entryToUndo(session.undoHistory))
  if (entry === undefined) return null
  return (
    <button
      type="button"
      className={picker.undo}
      aria-label="Undo"
      title={`Undo: ${describeUndoEntry(entry)} (Ctrl+Z)`}
      onClick={undoLastAction}
    >
      <Undo2 size={15} />
    </button>
  )
}

/** A menu for switching between the session's branches. Renders nothing if there is only one branch. */
function BranchPicker({ opened }: { opened: LoadedRun }) {
  const switchTo = useSession((session) => session.switchTo)
  const { tree, branch, protocol } = opened
  const { branches } = tree
  if (branches.length < 2) return null
  const description = describeBranch(opened, branch)
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger
        className={picker.branches}
        title={`Branch ${branch + 1}: ${description}`}
        aria-label={`Branch ${branch + 1} of ${branches.length}: ${description}`}
      >
        <GitBranch size={15} />
        {branch + 1} of {branches.length}
      </DropdownMenu.Trigger>
      {/* Keys pressed in the open menu must not also trigger the page's step shortcuts. */}
      <MenuContent side="top" aria-label="Branches" onKeyDown={(event) => event.stopPropagation()}>
        <BranchMenuItems opened={opened} chosen={branch} onChoose={switchTo} />
        <DropdownMenu.Separator className={menu.separator} />
        <DropdownMenu.Item className={menu.item} onSelect={() => openComparisonPage(protocol.lab)}>
          Compare branches (D)
        </DropdownMenu.Item>
      </MenuContent>
    </DropdownMenu.Root>
  )
}
