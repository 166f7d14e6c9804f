import { isMessageAction } from '../../engine/run/commonActions.ts'
import { formatErrorSentences } from '../../engine/scenario/createExpectedGotError.ts'
import type { UnvalidatedAction } from '../../engine/scenario/scenario.ts'
import { getMomentOnClock } from '../clock/clock.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showErrorNotice } from '../notices.ts'
import { drawnStepAt, stopPlayback, usePlayer } from '../player/player.ts'
import { useCurrentLectureStopStore } from '../presentedStop.ts'
import { isOwnSystem } from './ownSystem.ts'
import { measureSeenScript } from './seenScript.ts'
import { getRunOfMainSession, mainSession } from './session.ts'

/**
 * Applies a user action after the step that the figure draws. If the action is invalid, shows an error notice and changes nothing.
 * Returns whether the action was applied.
 *
 * @param steps the number of steps that the action takes.
 * @param context sentences to show before the errors.
 */
export function performAction(
  action: UnvalidatedAction | readonly UnvalidatedAction[],
  steps = 1,
  context: readonly string[] = [],
): boolean {
  const moment = getMomentOnClock()
  stopPlayback()
  const shown = getRunOfMainSession()
  if (shown === undefined) return false
  // A key step may draw its message before the delivery, and the action must not come too late for that message.
  // At the end of a run, a suggested action continues the run.
  const isAfterEnd = shown.cursor === shown.length && !isMessageAction([action].flat()[0])
  const cursor = isAfterEnd ? shown.cursor : drawnStepAt(shown, shown.cursor)
  // In a lecture, the rest of the script would surprise the class. A task is checked with the script's later requests.
  const { topic, task } = useCurrentLectureStopStore.getState()
  const scriptLength = topic !== undefined && task === undefined ? measureSeenScript({ ...shown, cursor }) : undefined
  const errors = mainSession.getState().act(action, steps, moment ?? { step: cursor, scriptLength })
  if (errors.length === 0) return true
  const lines = [...context, ...formatErrorSentences(errors)]
  showErrorNotice('This action is not possible at this step', lines, NOTICE_UNTIL_STEP_CHANGES)
  return false
}

/** Applies the actions and plays the steps that follow them, because the user wants to see the effect. */
export function performActionsAndPlay(actions: readonly UnvalidatedAction[]): void {
  if (performAction(actions) && !isOwnSystem(getRunOfMainSession())) usePlayer.getState().resume()
}
