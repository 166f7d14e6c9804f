import type { LectureStop } from '../../../engine/lecture/lecture.ts'
import type { TaskKeyStep, TaskSolution } from '../../../engine/lecture/lectureKeyStep.ts'
import { applyTaskSolution, withTaskSettings } from '../../../engine/lecture/task.ts'
import { findStepNumbersOfKeySteps } from '../../../engine/record/keySteps.ts'
import { formatErrorSentences } from '../../../engine/scenario/createExpectedGotError.ts'
import type { Scenario } from '../../../engine/scenario/scenario.ts'
import { countRemainingChallengeMoves } from '../../../narration/challengeMoves.ts'
import { scenarioFormats } from '../../../narration/registry.ts'
import { getCachedBuiltInScenario } from '../../../store/loading/builtInScenarios.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../store/notices.ts'
import { lectureKeyStepsOf } from '../../../store/player/lectureKeySteps.ts'
import { jumpToStep, usePlayer } from '../../../store/player/player.ts'
import { whenRunIsFullyRecorded } from '../../../store/player/steppingMode.ts'
import { userActionsInBranch } from '../../../store/session/allowedMoves.ts'
import { editScenarioConfig } from '../../../store/session/editConfig.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { getRunOfMainSession, mainSession } from '../../../store/session/session.ts'
import { useLecture } from '../lectureStore.ts'
import { findStepOfKeyStep, showScreenOfOpenLecture } from '../showScreenOfOpenLecture.ts'

interface TaskAttempt {
  readonly isChanged: boolean
  /** Whether the student has left the step at which the task starts. */
  readonly hasMoved: boolean
  /** The number of actions that the student has added. */
  readonly moves: number
  /** Whether the figure shows the result of the attempt. A changed setting shows its result at once. */
  readonly isFinished: boolean
}

export function describeTaskAttempt(run: LoadedRun, stop: LectureStop, keyStep: TaskKeyStep): TaskAttempt {
  const original = typeof stop.scenario === 'object' ? stop.scenario : getCachedBuiltInScenario(stop.scenario)
  // An action at the end of a run extends the scenario, and any other action creates a branch.
  const appended = run.scenario.actions.length - (original ?? run.scenario).actions.length
  const moves = Math.max(0, appended) + userActionsInBranch(run.tree, run.branch).length
  const isChanged = run.branch > 0 || lectureKeyStepsOf(run) === undefined
  return {
    isChanged,
    hasMoved: run.cursor !== findStepOfKeyStep(run, keyStep),
    moves,
    isFinished: !run.isRecording && (run.cursor === run.length || (isChanged && moves === 0)),
  }
}

/** Plays the run to its end once the student has made all moves. After a changed setting, shows the task's step again. */
export function showResultOfAttempt(attempt: Scenario, stop: LectureStop, keyStep: TaskKeyStep): void {
  void whenRunIsFullyRecorded((run) => {
    const { isChanged, moves } = describeTaskAttempt(run, stop, keyStep)
    if (!isChanged || scenarioOfCurrentBranch(run) !== attempt) return
    const required = keyStep.task.moves ?? countRemainingChallengeMoves(run.scenario.allowed ?? [], []) ?? 1
    if (moves === 0) jumpToStep(findStepNumbersOfKeySteps(run.recording, [keyStep], true)[0] ?? run.length)
    else if (moves >= required) usePlayer.getState().animateTo(run.length)
  })
}

export async function showTaskSolution(solution: TaskSolution): Promise<void> {
  const { screen } = useLecture.getState()
  if (screen !== undefined) await showScreenOfOpenLecture(screen)
  const run = getRunOfMainSession()
  if (run === undefined) return
  const solved = applyTaskSolution(run.scenario, solution, run.cursor, scenarioFormats)
  if (!solved.ok) {
    showErrorNotice('The sample solution is invalid', formatErrorSentences(solved.errors), NOTICE_UNTIL_PAGE_CHANGES)
    return
  }
  if (solution.config)
    editScenarioConfig('the solution', (config: object) => withTaskSettings(config, solution.config), run.cursor)
  const [action, ...later] = solved.scenario.actions.slice(run.scenario.actions.length)
  if (action === undefined) return
  mainSession.getState().addBranch({ parent: 0, action, later })
  await whenRunIsFullyRecorded(({ length }) => usePlayer.getState().animateTo(length))
}
