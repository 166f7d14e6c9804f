import { recordingStepLimit } from '../engine/record/recordingStepLimit.ts'
import { remapUserActionsByEventName } from '../engine/run/realignActions.ts'
import { ScenarioRun } from '../engine/run/run.ts'
import { formatErrorSentences } from '../engine/scenario/createExpectedGotError.ts'
import { validateScenario } from '../engine/scenario/parse.ts'
import {
  actionsBeforeStep,
  markScenarioChangedAtStep,
  type Scenario,
  type ScenarioAction,
  toScenarioDocument,
  withScenarioFiles,
} from '../engine/scenario/scenario.ts'
import { isObject } from '../engine/scenario/schemaHelpers.ts'
import { minOverItems } from '../engine/text/collections.ts'
import { quoteUserInput } from '../engine/text/parsedInput.ts'
import { countRemainingChallengeMoves, describeAllowedChallengeActions } from '../narration/challengeMoves.ts'
import { getLoadedProtocol, scenarioFormats } from '../narration/registry.ts'
import { listAllowedTaskMoves, mayTargetAllNodes } from './allowedTaskMoves.ts'
import { DAMAGED_ANSWER_TEXT, findStepOfItem, type RunTaskSetup, refuseAnswer } from './taskSetup.ts'

/** Fields that only the author of a scenario can write. */
export const AUTHOR_ONLY_ACTION_FIELDS = ['omitted', 'mark', 'mark_id']

/** Returns the scenario with its defaults filled in, or refuses the answer that has made it invalid. */
export function validateAttempt(scenario: Scenario): Scenario {
  const checked = validateScenario(toScenarioDocument(scenario), scenarioFormats)
  if (!checked.ok) refuseAnswer(`The answer is not valid in this task. ${formatErrorSentences(checked.errors)[0]}`)
  return withScenarioFiles(checked.scenario, scenario.files)
}

/**
 * Adds a student's moves to a scenario, and refuses any that the player would not have made.
 *
 * @param start the task's scenario with the student's settings and functions.
 */
export function withStudentMoves(setup: RunTaskSetup, start: Scenario, written: unknown): Scenario {
  if (!Array.isArray(written) || !written.every(isAction)) refuseAnswer(DAMAGED_ANSWER_TEXT)
  if (written.length === 0) return start
  checkKindsOfMoves(setup, written)
  const valid = validateAttempt(branchWith(start, written))
  // The names of events keep a move in its place if the teacher has edited the scenario since.
  const moves = remapUserActionsByEventName(getLoadedProtocol(start.lab), valid).scenario.actions.slice(-written.length)
  checkTimesOfMoves(setup, start, moves)
  const attempt = branchWith(start, moves)
  // After a change of settings, the player keeps earlier moves without checking them again.
  if (start === setup.scenario) checkPreconditions(attempt, moves)
  return markScenarioChangedAtStep(attempt, (moves[0]?.at_step ?? setup.step) + 1)
}

const isAction = (value: unknown): value is ScenarioAction => isObject(value) && typeof value.do === 'string'

/** Like a branch in the player, the result lacks the scenario's own user actions from the first move on. */
function branchWith(start: Scenario, moves: readonly ScenarioAction[]): Scenario {
  const fork = minOverItems(moves, ({ at_step = Number.POSITIVE_INFINITY }) => at_step, Number.POSITIVE_INFINITY)
  return { ...start, actions: [...actionsBeforeStep(start, fork), ...moves] }
}

function checkKindsOfMoves({ task, scenario }: RunTaskSetup, moves: readonly ScenarioAction[]): void {
  const allowed = listAllowedTaskMoves(task, scenario)
  const rule =
    allowed.length === 0 ? 'This task allows no moves.' : `You may only ${describeAllowedChallengeActions(allowed)}.`
  const mayTargetAll = mayTargetAllNodes(task)
  for (const move of moves) {
    if (countRemainingChallengeMoves(allowed, [move]) !== undefined && (move.node !== 'all' || mayTargetAll)) continue
    const target = typeof move.node === 'string' || typeof move.node === 'number' ? ` ${move.node}` : ''
    refuseAnswer(`The move ${quoteUserInput(move.do + target)} is not allowed. ${rule}`)
  }
  if (countRemainingChallengeMoves(allowed, moves) === undefined) refuseAnswer(`The answer has too many moves. ${rule}`)
  const field = [...AUTHOR_ONLY_ACTION_FIELDS, 'at_ms'].find((name) => moves.some((move) => name in move))
  if (field) refuseAnswer(`A move has the field “${field}”, which a student cannot set.`)
}

function checkTimesOfMoves(setup: RunTaskSetup, start: Scenario, moves: readonly ScenarioAction[]): void {
  const { item, scenario, step } = setup
  const isEdited = start !== scenario
  const shownStep = isEdited ? Math.min(step, findStepOfItem(item, start) ?? 0) : step
  // A screen that draws its message in flight lets the student act before the delivery.
  const firstStep = shownStep - (item.keyStep.in_flight ? 1 : 0)
  for (const { at_step } of moves) {
    if (at_step === undefined) refuseAnswer('A move does not say when it happens.')
    if (at_step < firstStep) refuseAnswer('A move happens before the step at which the task starts.')
  }
}

function checkPreconditions(attempt: Scenario, moves: readonly ScenarioAction[]): void {
  const protocol = getLoadedProtocol(attempt.lab)
  const run = new ScenarioRun(protocol, attempt)
  let previousStep = -1
  for (const move of moves) {
    const { at_step = 0 } = move
    if (at_step < previousStep) refuseAnswer('The moves are not in the order of their steps.')
    previousStep = at_step
    run.toEnd(Math.min(at_step, recordingStepLimit(protocol)))
    const [error] = formatErrorSentences(protocol.script?.checkPreconditions?.(move, run.kernel) ?? [])
    if (error) refuseAnswer(`A move is not possible at its step. ${error}`)
  }
}
