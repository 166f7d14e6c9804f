import type { LectureTask } from '../engine/lecture/lectureKeyStep.ts'
import {
  applyTaskSolution,
  evaluateTaskInRun,
  evaluateTaskOnPage,
  type TaskGoalVerdict,
  withChallengeDefaults,
} from '../engine/lecture/task.ts'
import { recordingStepLimit } from '../engine/record/recordingStepLimit.ts'
import { valueAtResultPath } from '../engine/run/resultSnapshot.ts'
import { formatErrorLines } from '../engine/scenario/createExpectedGotError.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { getLoadedProtocol, scenarioFormats } from '../narration/registry.ts'
import { prerecordedJobOf } from '../protocols/mapreduce/recorded/schema.ts'
import type { PageResultsCalculator } from './resultCalculators.ts'

/** Returns the reason why a task is faulty, or undefined if it starts unsolved and its sample solution solves it. */
export function checkTaskInRun(task: LectureTask, scenario: Scenario, step: number): string | undefined {
  const { goals = [], solution, settings = [] } = withChallengeDefaults(task, scenario)
  const protocol = getLoadedProtocol(scenario.lab)
  const unknown = settings.find(({ name }) => valueAtResultPath(scenario.config, name.split('.')) === undefined)
  if (unknown) return `the scenario's config has no field ${JSON.stringify(unknown.name)} for the task to set`
  for (const { name, values } of settings)
    for (const value of values) {
      const changed = applyTaskSolution(scenario, { config: { [name]: value } }, step, scenarioFormats)
      if (!changed.ok) return `a value of the task's setting is invalid: ${formatErrorLines(changed.errors).join('; ')}`
    }
  if (task.functions && !hasEditableFunctions(scenario))
    return 'the task has "functions", but these need a MapReduce job that is neither a Streaming job nor a challenge'
  const evaluate = (attempt: Scenario) => evaluateTaskInRun(goals, protocol, attempt, recordingStepLimit(protocol))
  const solved = solution && applyTaskSolution(scenario, solution, step, scenarioFormats)
  if (solved?.ok === false) return `the task's solution is invalid: ${formatErrorLines(solved.errors).join('; ')}`
  return describeFaultyTask(evaluate(scenario), solved && evaluate(solved.scenario))
}

/** Stricter than the lab's `isJobEditable`: the job editor also edits Python, but the task panel edits only JavaScript. */
function hasEditableFunctions({ lab, config, goal }: Scenario): boolean {
  const fields: { input?: unknown; job?: unknown } = fieldsOf(config)
  return lab === 'mapreduce' && goal === undefined && fields.input !== undefined && !prerecordedJobOf(fields)
}

export async function checkTaskOnPage(
  { goals = [], solution }: LectureTask,
  at: string,
  computeResults: PageResultsCalculator,
): Promise<string | undefined> {
  const evaluate = async (urlState: string) => evaluateTaskOnPage(goals, await computeResults(urlState))
  return describeFaultyTask(await evaluate(at), solution?.at === undefined ? undefined : await evaluate(solution.at))
}

function describeFaultyTask(start: TaskGoalVerdict[], solved: TaskGoalVerdict[] | undefined): string | undefined {
  if (start.length === 0) return 'the task has no goals'
  if (start.every(({ met }) => met)) return 'the task is solved before the student changes anything'
  const missed = solved?.find(({ met }) => !met)
  return missed && `the task's solution misses the goal ${JSON.stringify(missed.says)}`
}
