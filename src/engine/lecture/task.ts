import { evaluateChallengeGoal } from '../run/goal.ts'
import type { Protocol } from '../run/protocol.ts'
import { doAllResultChecksPass, type RunResultSnapshot, valueAtResultPath } from '../run/resultSnapshot.ts'
import type { ValidationFailure } from '../scenario/createExpectedGotError.ts'
import { validateScenario } from '../scenario/parse.ts'
import { type Scenario, toScenarioDocument, withScenarioFiles } from '../scenario/scenario.ts'
import { fieldsOf } from '../text/fields.ts'
import type { LectureTask, TaskGoal, TaskSolution } from './lectureKeyStep.ts'

export interface TaskGoalVerdict {
  readonly says: string
  readonly met: boolean
  /** The first step that meets a goal with `ever`. */
  readonly metAtStep?: number
  /** The author's reason for a missed goal, if one of them is true of this attempt. */
  readonly reason?: string
}

/** Fills in the goals, hints and solution from the scenario, if it is a challenge. */
export function withChallengeDefaults(task: LectureTask, scenario: Scenario | undefined): LectureTask {
  if (scenario?.goal === undefined) return task
  const { goal, hints, solution } = scenario
  const actions = solution?.map((action) => ({ ...action }))
  return { goals: goal.parts, ...(hints && { hints }), ...(actions && { solution: { actions } }), ...task }
}

type Condition = Pick<TaskGoal, 'says' | 'check' | 'ever'>

const toVerdicts = (goals: readonly TaskGoal[], holds: (condition: Condition) => boolean): TaskGoalVerdict[] =>
  goals.map((goal) => ({ says: goal.says, met: holds(goal), reason: goal.misses?.find(holds)?.says }))

export const evaluateTaskOnPage = (goals: readonly TaskGoal[], results: RunResultSnapshot): TaskGoalVerdict[] =>
  toVerdicts(goals, (condition) => doAllResultChecksPass(condition, results))

/** Runs the scenario once, and evaluates every goal and every reason for a miss. */
export function evaluateTaskInRun<S, M, T, C>(
  goals: readonly TaskGoal[],
  protocol: Protocol<S, M, T, C>,
  scenario: Scenario,
  maxSteps: number,
): TaskGoalVerdict[] {
  const parts = goals.flatMap((goal): Condition[] => [goal, ...(goal.misses ?? [])])
  const steps = new Map<object | undefined, number>()
  const verdict = evaluateChallengeGoal(protocol, scenario, maxSteps, parts, (part, step) => steps.set(part, step))
  const verdicts = toVerdicts(goals, (condition) => verdict?.parts[parts.indexOf(condition)]?.met === true)
  return verdicts.map((one, i) => ({ ...one, metAtStep: steps.get(goals[i]) }))
}

function withValueAtPath(container: unknown, [part, ...rest]: readonly string[], value: unknown): unknown {
  if (part === undefined) return value
  const old = valueAtResultPath(container, [part])
  const changed = withValueAtPath(old, rest, value)
  // A path that names no item of a list turns the list into an object, so that validation reports the path.
  const index = Array.isArray(container) && typeof old === 'object' ? container.indexOf(old) : -1
  return index < 0 ? { ...fieldsOf(container), [part]: changed } : (container as unknown[]).with(index, changed)
}

/** Returns `config` with new values. Each key is a field or a path to a field, such as `frameworks.Hadoop.wait_s`. */
export const withTaskSettings = (config: object, values: Readonly<Record<string, unknown>> = {}): object =>
  Object.entries(values).reduce((old, [path, value]) => fieldsOf(withValueAtPath(old, path.split('.'), value)), config)

/** Returns the scenario with the changes of a sample solution. `step` is the step at which the task starts. */
export function applyTaskSolution(
  scenario: Scenario,
  { actions = [], config }: TaskSolution,
  step: number,
  formats: Parameters<typeof validateScenario>[1],
): { readonly ok: true; readonly scenario: Scenario } | ValidationFailure {
  const added = actions.map((action, i) => ({ at_step: step + i, ...action }))
  const document = toScenarioDocument(scenario)
  const checked = validateScenario(
    {
      ...document,
      config: withTaskSettings(fieldsOf(document.config), config),
      actions: [...scenario.actions, ...added],
    },
    formats,
  )
  return checked.ok ? { ok: true, scenario: withScenarioFiles(checked.scenario, scenario.files) } : checked
}
