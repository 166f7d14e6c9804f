import { Suspense, useEffect, useMemo, useState } from 'react'
import type { LectureStop } from '../../../engine/lecture/lecture.ts'
import type { LectureKeyStep, LectureTask, TaskKeyStep } from '../../../engine/lecture/lectureKeyStep.ts'
import {
  evaluateTaskInRun,
  evaluateTaskOnPage,
  type TaskGoalVerdict,
  withChallengeDefaults,
} from '../../../engine/lecture/task.ts'
import { recordingStepLimit } from '../../../engine/record/recordingStepLimit.ts'
import { AllowedChallengeMoves } from '../../../features/challenge/ChallengePane.tsx'
import { TaskPanel } from '../../../features/challenge/TaskPanel.tsx'
import { findLabById } from '../../../labs/registry.ts'
import { PAGE_RESULTS_CALCULATOR_LOADERS } from '../../../page-models/resultCalculators.ts'
import { useCurrentLectureStopStore } from '../../../store/presentedStop.ts'
import { type LoadedRun, scenarioOfCurrentBranch } from '../../../store/session/openRun.ts'
import { useLoadedRun } from '../../../store/session/session.ts'
import { type PageRoute, showPageInMainView, useView } from '../../../store/view.ts'
import { TextWithFormulas } from '../../../ui/formula/TextWithFormulas.tsx'
import { LoadingBoundary } from '../../../ui/LoadingBoundary.tsx'
import { lazyComponent } from '../../../ui/lazyComponent.ts'
import { useItemOnScreen } from '../../assignments/student/currentItem.ts'
import { useLabViews } from '../../shell/labLoaders.ts'
import { returnToLectureScreen } from '../lectureStore.ts'
import { recordSolvedTask } from '../study/recordStudy.ts'
import { SampleSolutionControls } from './SampleSolutionControls.tsx'
import { TaskSettingControl } from './TaskSettingControl.tsx'
import { describeTaskAttempt, showResultOfAttempt, showTaskSolution } from './taskAttempt.ts'

const SavedTaskAnswer = lazyComponent(
  async () => (await import('../../assignments/student/SavedTaskAnswer.tsx')).SavedTaskAnswer,
)

const useIsAssignment = () => useCurrentLectureStopStore((stop) => stop.isAssignment)

const useIsFromEditor = (keyStep: LectureKeyStep) =>
  useCurrentLectureStopStore((stop) => stop.taskFromEditor === keyStep)

const areAllMet = (goals: readonly TaskGoalVerdict[]) => goals.length > 0 && goals.every(({ met }) => met)

/** Whether a goal is met, and the student can meet the others one after another without losing it. */
export const hasLastingProgress = ({ goals = [] }: LectureTask, verdicts: readonly TaskGoalVerdict[]): boolean =>
  goals.every(({ ever }) => ever) && verdicts.some(({ met }) => met)

/** Sums up a finished attempt that has not solved the task, unless a goal shows its own reason. */
export function describeUnsolvedAttempt(task: LectureTask, verdicts: readonly TaskGoalVerdict[]): string | undefined {
  if (verdicts.some(({ met, reason }) => !met && reason)) return undefined
  return hasLastingProgress(task, verdicts)
    ? 'You have met a goal. Continue with the next one.'
    : 'This attempt does not meet every goal yet.'
}

interface TaskProps {
  readonly stop: LectureStop
  readonly keyStep: TaskKeyStep
  readonly task: LectureTask
}

/** The task of a lecture's screen. The student solves it in the run or page beside the panel. */
export function LectureTaskPanel(props: TaskProps) {
  const opened = useLoadedRun()
  const page = useView((view) => view.page)
  if (page?.kind === 'lab') return <TaskOnPage {...props} page={page} />
  return opened && <TaskInRun {...props} opened={opened} />
}

/** Returns the outcome to show, and records a solved task. */
function useTaskOutcome(task: LectureTask, goals: readonly TaskGoalVerdict[], isMiss: boolean) {
  const isSolved = areAllMet(goals)
  useEffect(() => {
    if (isSolved) recordSolvedTask()
  }, [isSolved])
  if (isSolved) return task.success ?? 'You have met every goal.'
  return isMiss ? describeUnsolvedAttempt(task, goals) : undefined
}

function TaskInRun({ stop, keyStep, task: written, opened }: TaskProps & { opened: LoadedRun }) {
  const { protocol, scenario } = opened
  const task = useMemo(() => withChallengeDefaults(written, scenario), [written, scenario])
  const attempt = scenarioOfCurrentBranch(opened)
  const { isChanged, isFinished, hasMoved } = describeTaskAttempt(opened, stop, keyStep)
  const verdicts = useMemo(
    () => evaluateTaskInRun(task.goals ?? [], protocol, attempt, recordingStepLimit(protocol)),
    [task, protocol, attempt],
  )
  const isMiss = isFinished && (isChanged || hasMoved)
  // A goal is ticked only when the figure shows the result, or has reached the step that meets the goal.
  const goals = verdicts.map(({ says, met, metAtStep = Number.POSITIVE_INFINITY, reason }) => ({
    says,
    met: met && (isFinished || (isChanged && opened.cursor >= metAtStep)),
    reason: isMiss ? reason : undefined,
  }))
  const outcome = useTaskOutcome(task, goals, isMiss)
  useEffect(() => showResultOfAttempt(attempt, stop, keyStep), [attempt, stop, keyStep])
  const { settings = [], functions, solution } = task
  const isAssignment = useIsAssignment()
  const isFromEditor = useIsFromEditor(keyStep)
  const item = useItemOnScreen()
  const tryAgain = () => {
    item?.discardTypedCode()
    returnToLectureScreen()
  }
  const { TaskCodeEditor, TaskControls } = useLabViews(findLabById(scenario.lab)) ?? {}
  return (
    <TaskPanel
      task={keyStep.claim}
      goals={goals}
      outcome={outcome}
      isOnTrack={hasLastingProgress(task, goals)}
      hints={task.hints}
      hasAttempted={isChanged || opened.tree.branches.length > 1}
      controls={
        <>
          {settings.map((setting) => (
            <TaskSettingControl key={setting.name} setting={setting} opened={opened} />
          ))}
          <LoadingBoundary>{TaskControls && !isFinished && <TaskControls opened={opened} />}</LoadingBoundary>
        </>
      }
      how={<AllowedChallengeMoves allowed={isFinished ? [] : (task.allowed ?? scenario.allowed)} how={task.how} />}
      editor={
        functions && (
          <LoadingBoundary>
            {TaskCodeEditor && (
              <TaskCodeEditor
                opened={opened}
                functions={functions}
                typedCode={item?.typedCode}
                onType={item?.saveTypedCode}
              />
            )}
          </LoadingBoundary>
        )
      }
      onTryAgain={isChanged || hasMoved ? tryAgain : undefined}
      onShowSolution={solution && (() => void showTaskSolution(solution))}
    >
      {isAssignment && (
        <Suspense>
          <SavedTaskAnswer attempt={isChanged ? opened : undefined} looksSolved={areAllMet(goals)} />
        </Suspense>
      )}
      {isFromEditor && (
        <SampleSolutionControls keyStep={keyStep} solved={isChanged && areAllMet(goals) ? opened : undefined} />
      )}
    </TaskPanel>
  )
}

function TaskOnPage({ stop, keyStep, task, page }: TaskProps & { page: Extract<PageRoute, { kind: 'lab' }> }) {
  const { rest } = page
  const [verdicts, setVerdicts] = useState<readonly TaskGoalVerdict[]>(() => evaluateTaskOnPage(task.goals ?? [], {}))
  useEffect(() => {
    let isCurrent = true
    void PAGE_RESULTS_CALCULATOR_LOADERS[stop.page ?? '']?.()
      .then((computeResults) => computeResults(rest))
      .then((results) => isCurrent && setVerdicts(evaluateTaskOnPage(task.goals ?? [], results)))
    return () => {
      isCurrent = false
    }
  }, [stop, task, rest])
  const isChanged = rest !== keyStep.at
  const goals = isChanged ? verdicts : verdicts.map(({ says, met }) => ({ says, met }))
  const solved = task.solution?.at
  const isAssignment = useIsAssignment()
  const isFromEditor = useIsFromEditor(keyStep)
  return (
    <TaskPanel
      task={keyStep.claim}
      goals={goals}
      outcome={useTaskOutcome(task, goals, false)}
      hints={task.hints}
      hasAttempted={isChanged}
      how={task.how && <TextWithFormulas text={task.how} />}
      onTryAgain={isChanged ? returnToLectureScreen : undefined}
      onShowSolution={solved === undefined ? undefined : () => showPageInMainView({ ...page, rest: solved })}
    >
      {isAssignment && (
        <Suspense>
          <SavedTaskAnswer attempt={isChanged ? rest : undefined} />
        </Suspense>
      )}
      {isFromEditor && (
        <SampleSolutionControls keyStep={keyStep} solved={isChanged && areAllMet(goals) ? rest : undefined} />
      )}
    </TaskPanel>
  )
}
