import type { LoadedRun } from '../session/openRun.ts'
import { isOwnSystem } from '../session/ownSystem.ts'
import { getRunOfMainSession, mainSession, type SessionState } from '../session/session.ts'
import { entryToUndo } from '../session/undoHistory.ts'
import { mainView } from '../view.ts'
import { KEY_STEPS_MODE_THRESHOLD_STEPS, keyStepsOfRun } from './keySteps.ts'
import { jumpToStep, switchSteppingMode, usePlayer } from './player.ts'

let hasUnplayedChange = false

/** In "Build your own", every change plays to the end of the run, as soon as the run is recorded. */
export function playChangeOfOwnSystem({ opened, undoHistory }: SessionState, before: SessionState): void {
  if (undoHistory !== before.undoHistory) hasUnplayedChange = undoHistory.entries.length > 0 && isOwnSystem(opened)
  if (!hasUnplayedChange || opened?.isRecording !== false) return
  // The session is still notifying its subscribers.
  queueMicrotask(() => {
    const now = getRunOfMainSession()
    if (!hasUnplayedChange || now?.isRecording !== false) return
    hasUnplayedChange = false
    usePlayer.getState().animateTo(now.length)
  })
}

/** Whether the run is at its end or is playing to its end. Otherwise, the user is stepping through it. */
export const isAtOrNearEnd = ({ cursor, length, isRecording }: LoadedRun, targetKeyStep: number | undefined): boolean =>
  (targetKeyStep ?? cursor) === length || (hasUnplayedChange && isRecording)

/** Returns the step before the user's last change. A changed setting affects the whole run. */
function findStartOfLastChange({ scenario, recording }: LoadedRun): number {
  if (typeof entryToUndo(mainSession.getState().undoHistory)?.change === 'string') return 0
  const last = scenario.actions.findLastIndex((action) => action.do !== 'advance')
  return (recording.steps.find(({ action }) => action === last)?.index ?? 1) - 1
}

/** Replays the last change at the speed of a lesson. A long replay shows its key steps. */
export function stepThroughLastChange(): void {
  const opened = getRunOfMainSession()
  if (opened === undefined) return
  const start = findStartOfLastChange(opened)
  const { recording, length } = opened
  const isLong =
    recording.timelinePositionOf(length) - recording.timelinePositionOf(start) > KEY_STEPS_MODE_THRESHOLD_STEPS
  const hasEnoughKeySteps = keyStepsOfRun(opened).filter(({ step }) => step > start).length > 2
  switchSteppingMode(isLong && hasEnoughKeySteps ? 'keySteps' : 'events')
  // A selected node would keep its own pointers in the figure, whichever node acts.
  mainView.getState().select(undefined)
  jumpToStep(start)
  usePlayer.getState().resume()
}
