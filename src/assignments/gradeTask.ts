import { evaluateTaskInRun, evaluateTaskOnPage, type TaskGoalVerdict } from '../engine/lecture/task.ts'
import { recordingStepLimit } from '../engine/record/recordingStepLimit.ts'
import { isMessageAction } from '../engine/run/commonActions.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { haveSameJsonText } from '../engine/text/canonical.ts'
import { isNotUndefined } from '../engine/text/collections.ts'
import { thrownErrorMessage } from '../engine/text/errorMessage.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { getLoadedProtocol } from '../narration/registry.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../page-models/resultCalculators.ts'
import { cacheByIdentity } from '../protocols/collections.ts'
import type { AnswerVerdict } from './grades.ts'
import { chooseHiddenInput } from './hiddenInputs.ts'
import type { JobOutcome } from './jobFunctions.ts'
import { createModelTaskAnswer } from './modelAnswers.ts'
import { createTaskAttempt, readSetting, type TaskAttempt } from './taskAttempt.ts'
import { DAMAGED_ANSWER_TEXT, RefusedAnswerError, type TaskSetup } from './taskSetup.ts'

const notSolved = (reason: string, mistake = reason): AnswerVerdict => ({
  share: 0,
  answer: 'Not solved',
  reason,
  mistake,
})

export const describeReplayError = (error: unknown): string =>
  error instanceof RefusedAnswerError ? error.message : `The answer cannot be replayed: ${thrownErrorMessage(error)}`

/** Replays an untrusted answer. No error escapes, so that one answer cannot stop the grading of a class. */
export async function gradeTaskAnswer(setup: TaskSetup, answer: unknown): Promise<AnswerVerdict> {
  try {
    return await gradeAttempt(setup, await createTaskAttempt(setup, answer))
  } catch (error) {
    const reason = describeReplayError(error)
    const isForbidden = error instanceof RefusedAnswerError && reason !== DAMAGED_ANSWER_TEXT
    return isForbidden ? { ...notSolved(reason), answer: 'Not allowed' } : { share: 0, undecided: true, reason }
  }
}

async function gradeAttempt(setup: TaskSetup, attempt: TaskAttempt): Promise<AnswerVerdict> {
  const { task, item } = setup
  const { scenario, at } = attempt
  if (scenario ? scenario === setup.scenario : at === item.keyStep.at) return notSolved('The answer changes nothing.')
  if (scenario && task.functions) {
    const failure = (await import('./jobFunctions.ts')).describeFirstFunctionFailure(scenario)
    if (failure) return notSolved(failure)
  }
  const verdicts = await evaluateAttempt(setup, attempt)
  if (verdicts.length === 0) return notSolved('This task has no goals, so it cannot be graded.')
  const missed = verdicts.filter(({ met }) => !met)
  const { says, reason } = missed.find((goal) => goal.reason) ?? missed[0] ?? {}
  if (says !== undefined) {
    const goal = `The attempt misses the goal “${says.replace(/\.$/, '')}”.`
    return notSolved([describeAttempt(setup, attempt), goal, reason].filter(Boolean).join(' '), reason ?? goal)
  }
  const failure = scenario && task.functions && (await describeFailureOnHiddenInput(setup, scenario))
  if (failure) return notSolved(failure)
  return { share: 1, answer: 'Solved', reason: 'Every goal is met.' }
}

const MAX_DESCRIBED_MOVES = 5

/** Names the student's settings and moves, so that a teacher needs no replay to see them. */
function describeAttempt({ task, scenario: original }: TaskSetup, { scenario }: TaskAttempt): string | undefined {
  if (scenario === undefined) return undefined
  const settings = (task.settings ?? []).map(({ name, label, values, names }) => {
    const value = readSetting(scenario, name)
    return `${label} = ${names?.[values.findIndex((offered) => haveSameJsonText(offered, value))] ?? JSON.stringify(value)}`
  })
  const moves = scenario.actions
    .slice(original?.actions.length)
    .map((move) =>
      [move.do, move.node, isMessageAction(move) ? `message ${move.message}` : undefined]
        .filter(isNotUndefined)
        .join(' '),
    )
  const parts = [...settings, ...(moves.length > MAX_DESCRIBED_MOVES ? [`${moves.length} moves`] : moves)]
  return parts.length === 0 ? undefined : `Attempt: ${parts.join(', ')}.`
}

/** Evaluates the goals as the task panel does. */
export async function evaluateAttempt(setup: TaskSetup, { scenario, at }: TaskAttempt): Promise<TaskGoalVerdict[]> {
  const { goals = [] } = setup.task
  if (scenario === undefined) {
    const computeResults = await PAGE_RESULTS_CALCULATOR_LOADERS[setup.item.stop.page ?? '']?.()
    return evaluateTaskOnPage(goals, (await computeResults?.(at)) ?? {})
  }
  const protocol = getLoadedProtocol(scenario.lab)
  return evaluateTaskInRun(goals, protocol, scenario, recordingStepLimit(protocol))
}

const getSolvedScenario = cacheByIdentity(
  async (setup: TaskSetup) => (await createTaskAttempt(setup, await createModelTaskAnswer(setup))).scenario,
)

/** Runs the sample solution on the given input or on another text. Returns undefined if it fails or is invalid. */
export async function runSampleSolution(setup: TaskSetup, text?: string): Promise<JobOutcome | undefined> {
  const { runJob } = await import('./jobFunctions.ts')
  try {
    const scenario = await getSolvedScenario(setup)
    return scenario && runJob(scenario, setup.task, text)
  } catch (error) {
    if (error instanceof RefusedAnswerError) return undefined
    throw error
  }
}

/** The reason quotes no output or error, because those would reveal the input. */
async function describeFailureOnHiddenInput(setup: TaskSetup, attempt: Scenario): Promise<string | undefined> {
  const { item, task } = setup
  const text = chooseHiddenInput(item, fieldsOf(attempt.config).job ?? null)
  const expected = text === undefined ? undefined : await runSampleSolution(setup, text)
  // A missing or faulty hidden input is the teacher's mistake, which grading reports as a warning.
  if (expected === undefined) return undefined
  const actual = (await import('./jobFunctions.ts')).runJob(attempt, task, text)
  if (actual === undefined || !haveSameJsonText(actual.output, expected.output))
    return 'The functions meet the goals on the given input, but give a wrong output on a second input.'
  // The output cannot show that a combiner works, because it is the same without a combiner.
  if (haveSameJsonText(task.functions, ['combine']) && actual.sentPairs > expected.sentPairs)
    return 'The combiner meets the goals on the given input, but merges too few pairs of a second input.'
  return undefined
}
