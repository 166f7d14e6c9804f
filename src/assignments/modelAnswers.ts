import { HAND_IN_SCHEMA_VERSION, type HandIn, type ItemAnswer, type TaskAnswer } from '../engine/lecture/handIn.ts'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { withoutAmbiguousPoint } from '../engine/lecture/questionEntry.ts'
import { applyTaskSolution } from '../engine/lecture/task.ts'
import { formatErrorSentences } from '../engine/scenario/createExpectedGotError.ts'
import type { ScenarioAction } from '../engine/scenario/scenario.ts'
import { createRecord, namesOfItems } from '../engine/text/collections.ts'
import { scenarioFormats } from '../narration/registry.ts'
import { formatStudentAnswer } from '../problems/marking.ts'
import { createModelQuestionAnswer } from './choices.ts'
import { loadProblemGenerator } from './gradeProblem.ts'
import { type AssignmentItem, getSeedOfProblem, listAssignmentItems } from './items.ts'
import { readSetting } from './taskAttempt.ts'
import { AUTHOR_ONLY_ACTION_FIELDS } from './taskMoves.ts'
import { loadTaskSetup, refuseAnswer, type ScenarioLoadingOption, type TaskSetup } from './taskSetup.ts'

/** Returns the hand-in of a student who has the correct choices, the correct values and the sample solutions. */
export async function createModelHandIn(
  assignment: LectureDocument,
  student: string,
  options: ScenarioLoadingOption,
): Promise<HandIn> {
  async function createAnswer(item: AssignmentItem): Promise<ItemAnswer | undefined> {
    switch (item.kind) {
      case 'question':
        return createModelQuestionAnswer(item.keyStep)
      case 'task':
        return createModelTaskAnswer(await loadTaskSetup(item, options))
      case 'problem': {
        const { seed, parts } = (await loadProblemGenerator(item))(getSeedOfProblem(assignment.id, item, student))
        return { seed, entries: parts.map(({ expected }) => withoutAmbiguousPoint(formatStudentAnswer(expected))) }
      }
    }
  }
  const answers: Record<string, unknown> = {}
  for (const item of listAssignmentItems(assignment)) answers[item.id] = await createAnswer(item)
  return { schema: HAND_IN_SCHEMA_VERSION, assignment: assignment.id, student, answers }
}

/** Returns the parts of the sample solution that a student can enter. */
export async function createModelTaskAnswer({ task, scenario, step }: TaskSetup): Promise<TaskAnswer> {
  const { solution = {}, settings, functions } = task
  if (scenario === undefined) return { at: solution.at }
  const solved = applyTaskSolution(scenario, solution, step, scenarioFormats)
  if (!solved.ok) refuseAnswer(`The sample solution is invalid. ${formatErrorSentences(solved.errors)[0]}`)
  const moves = solved.scenario.actions
    .slice(scenario.actions.length)
    .map((action) => Object.entries(action).filter(([name]) => !AUTHOR_ONLY_ACTION_FIELDS.includes(name)))
    .map((fields) => Object.fromEntries(fields) as ScenarioAction)
  return {
    ...(moves.length > 0 && { moves }),
    ...(settings && { settings: createRecord(namesOfItems(settings), (name) => readSetting(solved.scenario, name)) }),
    ...(functions && { functions: (await import('./jobFunctions.ts')).readJobFunctions(solved.scenario, functions) }),
  }
}
