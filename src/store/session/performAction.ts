import { formatErrorSentences } from '../../engine/scenario/createExpectedGotError.ts'
import type { ScenarioAction } from '../../engine/scenario/scenario.ts'
import { NOTICE_UNTIL_STEP_CHANGES, showErrorNotice } from '../notices.ts'
import { stopPlayback, usePlayer } from '../player/player.ts'
import { mainSession } from './session.ts'

/**
 * Applies a user action after the current step. If the action is invalid, shows an error notice and changes nothing.
 * Returns whether the action was applied.
 *
 * @param steps the number of steps that the action takes.
 * @param context sentences to show before the errors.
 */
export function performAction(
  action: ScenarioAction | readonly ScenarioAction[],
  steps = 1,
  context: readonly string[] = [],
): boolean {
  stopPlayback()
  const errors = mainSession.getState().act(action, steps)
  if (errors.length === 0) return true
  const lines = [...context, ...formatErrorSentences(errors)]
  showErrorNotice('This action is not possible at this step', lines, NOTICE_UNTIL_STEP_CHANGES)
  return false
}

/** Applies the actions and plays the steps that follow them, because the user wants to see the effect. */
export function performActionsAndPlay(actions: readonly ScenarioAction[]): void {
  if (performAction(actions)) usePlayer.getState().resume()
}
