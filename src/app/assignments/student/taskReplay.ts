import { describeReplayError, evaluateAttempt } from '../../../assignments/gradeTask.ts'
import type { AssignmentItem } from '../../../assignments/items.ts'
import { createTaskAttempt, readSetting } from '../../../assignments/taskAttempt.ts'
import type { TaskSetup } from '../../../assignments/taskSetup.ts'
import type { TaskAnswer } from '../../../engine/lecture/handIn.ts'
import type { Scenario, ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { createRecord, namesOfItems } from '../../../engine/text/collections.ts'
import { getLoadedProtocol } from '../../../narration/registry.ts'
import { BranchTree } from '../../../store/session/branchTree.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { getRunOfMainSession } from '../../../store/session/session.ts'
import { precomputeUserFunctionResults } from '../../../store/user-code/precompute.ts'
import { mainView, showPageInMainView } from '../../../store/view.ts'
import { openScenario } from '../../routing/openScenario.ts'
import { getTaskSetup } from '../getTaskSetup.ts'

/** Returns the answer that a student's run amounts to. Changes that the task does not offer are left out. */
export async function readAnswerFromRun(
  { stop, keyStep }: AssignmentItem<'task'>,
  run: LoadedRun,
): Promise<TaskAnswer> {
  const { settings, functions } = keyStep.task
  const attempt = scenarioOfCurrentBranch(run)
  const moves = listStudentMoves(run, typeof stop.scenario === 'object' ? stop.scenario.actions : [])
  return {
    ...(moves.length > 0 && { moves }),
    ...(settings && { settings: createRecord(namesOfItems(settings), (name) => readSetting(attempt, name)) }),
    ...(functions && {
      functions: (await import('../../../assignments/jobFunctions.ts')).readJobFunctions(attempt, functions),
    }),
  }
}

/** A changed setting turns the student's earlier moves into actions of the scenario, after those of the teacher. */
function listStudentMoves(run: LoadedRun, written: readonly ScenarioAction[]): ScenarioAction[] {
  const isTimed = ({ at_step }: ScenarioAction) => at_step !== undefined
  const timed = run.scenario.actions.filter(isTimed)
  const ofTeacher = new Set<ScenarioAction | undefined>()
  for (const { do: verb, node } of written.filter(isTimed))
    ofTeacher.add(timed.find((action) => !ofTeacher.has(action) && action.do === verb && action.node === node))
  return scenarioOfCurrentBranch(run).actions.filter((action) => isTimed(action) && !ofTeacher.has(action))
}

export interface TaskReplay {
  readonly meetsGoals: boolean
  /** The reason why the grader would not accept the answer. */
  readonly refusal?: string
  /** Puts the answer on screen, and resolves to the scenario or URL state that shows it. Undefined if it cannot run. */
  readonly show?: () => Promise<Scenario | string | undefined>
}

/** Runs an answer as the grader will, so that a student is never told of a success that earns no points. */
export async function replayTaskAnswer(item: AssignmentItem<'task'>, answer: TaskAnswer): Promise<TaskReplay> {
  try {
    const setup = await getTaskSetup(item)
    const attempt = await createTaskAttempt(setup, answer)
    if (attempt.scenario) {
      const controller = new AbortController()
      await precomputeUserFunctionResults(attempt.scenario, controller)
      controller.signal.throwIfAborted()
    }
    const meetsGoals = (await evaluateAttempt(setup, attempt)).every(({ met }) => met)
    const show = async () =>
      attempt.scenario ? showRun(setup, attempt.scenario, answer.moves?.length ?? 0, meetsGoals) : showPage(attempt.at)
    return { meetsGoals, show }
  } catch (error) {
    return { meetsGoals: false, refusal: describeReplayError(error) }
  }
}

function showPage(rest: string): string {
  const { page } = mainView.getState()
  if (page?.kind === 'lab') showPageInMainView({ ...page, rest })
  return rest
}

/** Opens the moves as a branch. An unsolved run stops after the last move, so that the student can add another. */
async function showRun(
  { scenario, step }: TaskSetup,
  attempt: Scenario,
  moveCount: number,
  isSolved: boolean,
): Promise<Scenario | undefined> {
  const start = moveCount === 0 ? attempt : { ...attempt, actions: scenario?.actions ?? [] }
  const moves = attempt.actions.slice(attempt.actions.length - moveCount)
  const [action, ...later] = moves
  const trunk = BranchTree.of(getLoadedProtocol(start.lab), start)
  const cursor = isSolved ? Number.POSITIVE_INFINITY : (moves.at(-1)?.at_step ?? step) + 1
  const place = action ? { tree: trunk.addBranch({ parent: 0, action, later }), branch: 1, cursor } : { cursor: step }
  const run = (await openScenario(start, { builtIn: undefined }, place)) ? getRunOfMainSession() : undefined
  return run && scenarioOfCurrentBranch(run)
}
