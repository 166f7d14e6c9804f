import { GitBranch, Undo2 } from 'lucide-react'
import { DropdownMenu } from 'radix-ui'
import { memo, type ReactNode } from 'react'
import type { SharedLabViews } from '../../scene/sharedLabViews.ts'
import { openComparisonPage } from '../../store/compareSide.ts'
import { useAnimationTarget, useTargetKeyStep } from '../../store/player/atCursor.ts'
import { useOpenedStep } from '../../store/player/openedStep.ts'
import { useSteppingMode } from '../../store/player/player.ts'
import { getEarliestStepToRewindTo, getNextStepForPlayback } from '../../store/player/stops.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { useLoadedRun, useRunWithoutCursor, useSession } from '../../store/session/session.ts'
import { entryToUndo } from '../../store/session/undoHistory.ts'
import menu from '../menus/ContextMenu.module.css'
import { MenuContent } from '../menus/ContextMenu.tsx'
import { BranchMenuItems, describeBranch } from './controls/BranchMenuItems.tsx'
import { PlaybackControls } from './controls/PlaybackControls.tsx'
import picker from './controls/pickers.module.css'
import { StepDetailSwitch } from './controls/StepDetailSwitch.tsx'
import { formatMessagePosition, formatStepPosition, getStepCounterText } from './controls/stepCounterText.ts'
import { describeUndoEntry, undoLastAction } from './controls/undoRedo.ts'
import { RecordingProgress } from './RecordingProgress.tsx'
import styles from './Timeline.module.css'
import { TimelinePlot } from './TimelinePlot.tsx'
import { formatInFlightCount } from './timelineText.ts'

/** Shows the position in the run, such as "Step 8 of 16". */
function StepCounter({ opened }: { opened: LoadedRun }) {
  const { cursor, frame } = opened
  const { targetKeyStep, targetStep = cursor } = useAnimationTarget()
  const [mode, openedStep] = [useSteppingMode(), useOpenedStep()]
  const { position, total = '' } = openedStep
    ? getStepCounterText(opened, 'keySteps', openedStep.keyStep)
    : getStepCounterText(opened, mode, targetKeyStep ?? cursor)
  return (
    <p
      className={styles.steps}
      title={`${formatStepPosition(opened)} in All messages. ${formatInFlightCount(frame.inFlight.length)}.`}
      data-counter
    >
      <b>{position}</b> {total}
      {openedStep?.messages[0] && (
        <span className={styles.message}>{` ${formatMessagePosition(openedStep.messages, targetStep)}`}</span>
      )}
    </p>
  )
}

interface TimelineProps {
  readonly lab: SharedLabViews
  /** The buttons that open the panels. */
  readonly children: ReactNode
}

/** The bar at the bottom of the page: the playback controls, the step counter, the level of detail and the scrubber. */
export function Timeline({ lab, children }: TimelineProps) {
  const opened = useLoadedRun()
  const mode = useSteppingMode()
  const targetKeyStep = useTargetKeyStep()
  const isStepOpen = useOpenedStep() !== undefined
  if (opened === undefined) return <section className={styles.timeline} aria-label="Timeline" />
  return (
    <section
      className={styles.timeline}
      aria-label="Timeline"
      data-step={opened.cursor}
      data-steps={opened.length}
      data-pace={mode}
      data-branch={opened.branch}
    >
      <PlaybackControls
        atStart={!isStepOpen && (targetKeyStep ?? opened.cursor) === getEarliestStepToRewindTo(opened, mode)}
        atLastStop={!isStepOpen && getNextStepForPlayback(opened) <= opened.cursor && !opened.isRecording}
      />
      <div className={styles.position}>
        <StepCounter opened={opened} />
        <StepDetailSwitch className={styles.detail} place="footer" />
      </div>
      <div className={styles.history}>
        <BranchPicker />
        <UndoButton />
      </div>
      <RecordingProgress opened={opened} />
      <TimelinePlot opened={opened} lab={lab} />
      {children}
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
