import { GitBranch, SkipBack, Undo2 } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { memo, type ReactNode } from 'react'
import type { TimelineLaneProvider } from '../../scene/timeline/spaceTimeLayout.ts'
import { openComparisonPage } from '../../store/compareSide.ts'
import { useTargetKeyStep } from '../../store/player/atCursor.ts'
import { usePlayer, useSteppingMode } from '../../store/player/player.ts'
import { getEarliestStepToRewindTo, getNextStepForPlayback } from '../../store/player/stops.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun, useRunWithoutCursor, useSession } from '../../store/session/session.ts'
import { entryToUndo } from '../../store/session/undoHistory.ts'
import { IconButton } from '../controls/IconButton.tsx'
import menu from '../menus/ContextMenu.module.css'
import { MenuContent } from '../menus/ContextMenu.tsx'
import { BranchMenuItems, describeBranch } from './controls/BranchMenuItems.tsx'
import { PlaybackControls } from './controls/PlaybackControls.tsx'
import { PlaybackSpeedMenu } from './controls/PlaybackSpeedMenu.tsx'
import picker from './controls/pickers.module.css'
import { SteppingModeSwitch } from './controls/SteppingModeSwitch.tsx'
import { formatStepPosition, getStepCounterText } from './controls/stepCounterText.ts'
import { describeUndoEntry, undoLastAction } from './controls/undoRedo.ts'
import { RecordingProgress } from './RecordingProgress.tsx'
import styles from './Timeline.module.css'
import { TimelinePlot } from './TimelinePlot.tsx'
import { formatInFlightCount, formatShortSimulatedTime } from './timelineText.ts'

/** Shows the position in the run, such as "Step 8 of 16". */
function StepCounter({ opened }: { opened: LoadedRun }) {
  const { cursor, frame } = opened
  const mode = useSteppingMode()
  const targetKeyStep = useTargetKeyStep()
  const { position, total = '' } = getStepCounterText(opened, mode, targetKeyStep ?? cursor)
  return (
    <p
      className={styles.steps}
      title={`${formatStepPosition(opened)} in All messages. ${formatInFlightCount(frame.inFlight.length)}.`}
      data-counter
    >
      <b>{position}</b> {total}
    </p>
  )
}

interface TimelineProps {
  /** Provides the lanes of the space-time diagram. */
  readonly lab: TimelineLaneProvider
  /** Set while the stage shows a space-time diagram of its own. */
  readonly hidesDiagram: boolean
  /** Whether the Messages drawer is open. */
  readonly showsMessages: boolean
  /** The buttons that open the panels. */
  readonly children: ReactNode
}

/**
 * The bar at the bottom of the page: the playback controls, the step counter and the scrubber. The Messages drawer adds
 * a space-time diagram on the scrubber's axis.
 */
export function Timeline({ lab, hidesDiagram, showsMessages, children }: TimelineProps) {
  const opened = useLoadedRun()
  const mode = useSteppingMode()
  const targetKeyStep = useTargetKeyStep()
  if (opened === undefined) return <section className={styles.timeline} aria-label="Timeline" />
  const atStart = (targetKeyStep ?? opened.cursor) === getEarliestStepToRewindTo(opened, mode)
  return (
    <section
      className={styles.timeline}
      aria-label="Timeline"
      data-step={opened.cursor}
      data-steps={opened.length}
      data-pace={mode}
      data-branch={opened.branch}
      data-drawer={showsMessages ? (hidesDiagram ? 'controls' : 'diagram') : undefined}
    >
      <PlaybackControls
        atStart={atStart}
        atLastStop={getNextStepForPlayback(opened) <= opened.cursor && !opened.isRecording}
      />
      <div className={styles.count}>
        <StepCounter opened={opened} />
        <BranchPicker />
        <UndoButton />
      </div>
      <RecordingProgress opened={opened} />
      <TimelinePlot opened={opened} lab={lab} hidesDiagram={hidesDiagram || !showsMessages} />
      {children}
      {showsMessages && (
        <div className={styles.drawer}>
          <h2>
            Messages
            <span className={styles.time} title="Simulated time">
              t = {formatShortSimulatedTime(opened.frame.now_us)}
            </span>
          </h2>
          <SteppingModeSwitch opened={opened} />
          <PlaybackSpeedMenu />
          <IconButton
            className={picker.quiet}
            label="Go to start"
            shortcut="Home"
            disabled={atStart}
            onClick={usePlayer.getState().toStart}
          >
            <SkipBack size={14} />
          </IconButton>
        </div>
      )}
    </section>
  )
}

/** Undoes the user's last action. Renders nothing if there is nothing to undo. */
const UndoButton = memo(function UndoButton() {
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
})

/** A menu for switching between the session's branches. Renders nothing if there is only one branch. */
const BranchPicker = memo(function BranchPicker() {
  const opened = useRunWithoutCursor()
  const switchTo = useSession((session) => session.switchTo)
  if (opened === undefined || opened.tree.branches.length < 2) return null
  const { tree, branch, protocol } = opened
  const { branches } = tree
  const description = describeBranch(opened, branch)
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger
        className={picker.branches}
        title={`Run ${branch + 1}: ${description}`}
        aria-label={`Run ${branch + 1} of ${branches.length}: ${description}`}
      >
        <GitBranch size={15} />
        {branch + 1} of {branches.length}
      </DropdownMenu.Trigger>
      {/* Keys pressed in the open menu must not also trigger the page's step shortcuts. */}
      <MenuContent side="top" aria-label="Runs" onKeyDown={(event) => event.stopPropagation()}>
        <BranchMenuItems opened={opened} chosen={branch} onChoose={switchTo} />
        <DropdownMenu.Separator className={menu.separator} />
        <DropdownMenu.Item className={menu.item} onSelect={() => openComparisonPage(protocol.lab)}>
          Compare runs (D)
        </DropdownMenu.Item>
      </MenuContent>
    </DropdownMenu.Root>
  )
})
