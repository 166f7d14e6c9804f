import { formatErrorSentences, type ValidationError } from '../../engine/scenario/createExpectedGotError.ts'
import type { Scenario, ScenarioAction } from '../../engine/scenario/scenario.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { describeAllowedChallengeActions } from '../../narration/challengeMoves.ts'
import { producesSameRun } from '../../narration/story/editDescription.ts'
import { findLastSettledStep } from '../../scene/builder/builderSentence.ts'
import { startClockAt } from '../clock/clock.ts'
import { useClock } from '../clock/clockState.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../notices.ts'
import { hasKeySteps } from '../player/keySteps.ts'
import { isSteppingByKeySteps, stopPlayback } from '../player/player.ts'
import { goToFirstKeyStepWhenReady, whenRunMeetsCondition } from '../player/steppingMode.ts'
import { mainView } from '../view.ts'
import { builtRunOf } from './builtRunOf.ts'
import { keepMomentAfterEdit } from './keepMoment.ts'
import type { LoadedRun, SessionSnapshot } from './openRun.ts'
import { isOwnSystem } from './ownSystem.ts'
import { withoutTimesBetweenSteps } from './placeGesture.ts'
import { showRemovedActionsNotice } from './removedActions.ts'
import { mainSession } from './session.ts'
import { applyScenarioEdit } from './userEdits.ts'

/**
 * A run other than the main run, such as one side of a comparison. `onEdited` receives the edited version of the run.
 */
interface EditTarget {
  readonly opened: LoadedRun
  onEdited(next: SessionSnapshot): void
}

let editTarget: EditTarget | undefined

/**
 * Applies parameter edits to another run instead of the session's run. Returns a function that ends the redirection.
 */
export function redirectEditsToOtherRun(to: EditTarget): () => void {
  editTarget = to
  return () => {
    if (editTarget === to) editTarget = undefined
  }
}

/** Returns the run that parameter edits currently apply to. */
export const getRunBeingEdited = (): LoadedRun | undefined => (editTarget ?? mainSession.getState()).opened

function editRedirected(
  { opened, onEdited }: EditTarget,
  change: (scenario: Scenario) => Scenario,
): readonly ValidationError[] {
  const outcome = applyScenarioEdit(opened, change)
  if (!outcome.ok) return outcome.errors
  onEdited(outcome.next)
  if (outcome.removedActions !== undefined)
    showRemovedActionsNotice(outcome.removedActions, 'Click the run’s title to choose another run.')
  return []
}

/**
 * Changes a parameter and runs the scenario again. Shows an error notice if the value is invalid.
 *
 * @param cursor the step to show afterward. By default, the current step number is kept if possible. In Key steps mode,
 * the default is the first key step. With the settings of presenter mode, it is the same moment in the new run.
 */
export function editScenario<Config, Action extends ScenarioAction = ScenarioAction>(
  parameterName: string,
  change: (scenario: Scenario<Config, Action>) => Scenario,
  cursor?: number,
): void {
  const opened = getRunBeingEdited()
  if (opened?.scenario.goal !== undefined) {
    const { allowed } = opened.scenario
    const lines = allowed === undefined ? [] : [`You may ${describeAllowedChallengeActions(allowed)}.`]
    showErrorNotice(`You cannot change ${parameterName} in a challenge`, lines, NOTICE_UNTIL_PAGE_CHANGES)
    return
  }
  if (editTarget === undefined) stopPlayback()
  const builtIn = opened?.source.builtIn
  const isBuilding = !editTarget && isOwnSystem(opened)
  const edited = (old: Scenario) => {
    const changed = asEdited(old, change(old as Scenario<Config, Action>), builtIn)
    return isBuilding && !producesSameRun(changed, old) ? withoutTimesBetweenSteps(changed) : changed
  }
  const choosesStep = !editTarget && !isBuilding
  const keepsMoment = mainView.getState().isChangingSettings && choosesStep && cursor === undefined
  const restarts = !keepsMoment && choosesStep && !cursor && isSteppingByKeySteps() && opened && hasKeySteps(opened)
  const errors = editTarget
    ? editRedirected(editTarget, edited)
    : mainSession.getState().edit(edited, restarts ? 0 : cursor, parameterName)
  if (restarts && errors.length === 0) void goToFirstKeyStepWhenReady(opened)
  if (keepsMoment && opened && errors.length === 0) keepMomentAfterEdit(opened)
  if (isBuilding && opened && cursor === undefined && errors.length === 0) replayAfterEdit(opened)
  if (errors.length === 0) return
  showErrorNotice(
    `This value for ${parameterName} is not valid in this scenario`,
    distinctItems(formatErrorSentences(errors)),
    { ...NOTICE_UNTIL_PAGE_CHANGES, clearsOnStep: true },
  )
}

/** After a change of settings, the clock shows the latest work again. */
function replayAfterEdit(before: LoadedRun): void {
  void whenRunMeetsCondition(
    ({ tree, isRecording }) => tree !== before.tree && !isRecording,
    (edited) => {
      if (producesSameRun(edited.scenario, before.scenario) || !isOwnSystem(edited)) return
      // A user who has gone back to earlier work does not skip it.
      const lastStep = before.cursor < before.length ? edited.cursor : edited.length
      startClockAt(findLastSettledStep(builtRunOf(edited), lastStep), useClock.getState().isPaused)
    },
  )
}

/**
 * Clears the summary and the expectations, because they were written for the old parameters. An edited built-in
 * scenario later gets a new title and summary (`withTitleDescribingEdits`). The user's own scenario keeps its title.
 */
function asEdited(old: Scenario, changed: Scenario, builtIn: string | undefined): Scenario {
  // An edit that sets a new title, such as choosing another input text, supplies its own description.
  if (changed.title !== old.title) return changed
  const basedOn = builtIn ?? changed.basedOn
  // So does a new recording of the user's own job, which comes with new key steps.
  if (basedOn === undefined && changed.beats !== undefined && changed.beats !== old.beats) return changed
  return { ...changed, summary: '', expect: [], ...(basedOn === undefined ? {} : { basedOn }) }
}
