import { create } from 'zustand'
import type { LectureKeyStep, LectureTask, TaskKeyStep } from '../engine/lecture/lectureKeyStep.ts'

/**
 * The key steps of a lecture for a page without a run, such as a calculator. Each key step's `at` holds the page's
 * settings.
 */
interface PresentedPageKeySteps {
  readonly keySteps: readonly LectureKeyStep[]
  readonly currentIndex: number
  /** Opens a key step. Called when the user clicks its dot in the footer. */
  onSelect(index: number): void
}

interface PresentedStop {
  /** The small heading above the figure, in the form "Section title · Stop title". */
  readonly topic: string | undefined
  /** The key steps, if the lecture is showing a page such as a calculator. Undefined if it is showing a run. */
  readonly page: PresentedPageKeySteps | undefined
  /** The key step on screen, if it sets a task. Its headline stays while the student changes the run. */
  readonly task: TaskKeyStep | undefined
  /** The layers of the screen, if they must outlast the student's changes, as in self-study mode or a task. */
  readonly fixedToggles: LectureKeyStep['show']
  /** Whether a text, a question or a task is shown beside the run or page. */
  readonly hasActivity: boolean
  /** Whether the screen asks a question that has no answer yet. The figure then offers no gestures. */
  readonly isQuestionOpen?: boolean
  /** Whether that panel's column stays free. A stop with a question has it on every screen, so its figure never moves. */
  readonly hasPanelColumn: boolean
  /** Whether the page is in self-study mode, which hides the controls that the lecture has not asked for. */
  readonly isStudying: boolean
  /** Whether the run or page has not yet reached the screen's step or settings. */
  readonly isLoading?: boolean
  /** Whether the screen belongs to the students' copy of an assignment. */
  readonly isAssignment?: boolean
  /** The task that the user has opened from the lecture editor, in order to record its sample solution. */
  readonly taskFromEditor?: LectureKeyStep
  /** Whether `$…$` in the text of the screen is a formula. */
  readonly hasFormulas?: boolean | undefined
}

/** The stop (one example in a lecture) that is on screen. Its fields are undefined or false outside a lecture. */
export const useCurrentLectureStopStore = create<PresentedStop>()(() => ({
  topic: undefined,
  page: undefined,
  task: undefined,
  fixedToggles: undefined,
  hasActivity: false,
  hasPanelColumn: false,
  isStudying: false,
}))

export const useIsStudying = (): boolean => useCurrentLectureStopStore((stop) => stop.isStudying)

export const useIsQuestionOpen = (): boolean => useCurrentLectureStopStore((stop) => stop.isQuestionOpen === true)

/** Returns the task on screen if it is graded by replay. Its run then changes only through the task's allowed moves. */
export function getGradedTask(): LectureTask | undefined {
  const task = useCurrentLectureStopStore.getState().task?.task
  return task?.allowed && task
}

/** Whether the moves on screen will be replayed, as an answer or a sample solution. Each move then needs its step. */
export function isTaskReplayed(): boolean {
  const { task, taskFromEditor } = useCurrentLectureStopStore.getState()
  return getGradedTask() !== undefined || (task !== undefined && task === taskFromEditor)
}

export const useLectureTask = () => useCurrentLectureStopStore((stop) => stop.task)
