import { create } from 'zustand'
import type { Recording } from '../../engine/record/recording.ts'
import { getVisibleRun } from '../../store/activeLayer.ts'
import { jumpToStep, usePlayer } from '../../store/player/player.ts'
import { mainView } from '../../store/view.ts'
import type { QuizAnswer } from './answers.ts'

type Run = Recording

/** Each branch has its own answers, which are garbage-collected with the branch's recording. */
const useAnswerStore = create(() => ({ answers: new WeakMap<Run, readonly QuizAnswer[]>() }))

/** Returns undefined until the user answers a question of this recording, or earlier answers are restored. */
export const useQuizAnswers = (run: Run) => useAnswerStore(({ answers }) => answers.get(run))

export function setQuizAnswers(run: Run, all: readonly QuizAnswer[]): void {
  useAnswerStore.setState(({ answers }) => ({ answers: answers.set(run, all) }))
}

/** Moves to the point just before a step and asks the question about that step. */
export function askQuizQuestion(run: Run, step: number): void {
  jumpToStep(run.stopBefore(step))
  mainView.setState({ posedQuestion: { step } })
}

/** Records the answer and plays the step. Only the first answer to a question is scored. */
export function submitQuizAnswer(run: Run, answer: QuizAnswer): void {
  const { step } = answer.question
  const all = useAnswerStore.getState().answers.get(run) ?? []
  if (!all.some(({ question }) => question.step === step))
    setQuizAnswers(
      run,
      [...all, answer].sort((a, b) => a.question.step - b.question.step),
    )
  const { steppingMode, seek, forward, forwardInOtherMode } = usePlayer.getState()
  // Jump to the point just before the step first. Otherwise, if the step is already being animated, stepping forward
  // would go one step too far.
  seek(run.stopBefore(step))
  mainView.setState({ posedQuestion: { step, guess: answer.choice.label } })
  if (steppingMode === 'events') forward()
  else forwardInOtherMode()
}

/** Asks the question about the next step. */
export function askQuizQuestionAboutNextStep(): void {
  const step = getVisibleRun()?.frame.next?.index
  // Do not replace a question that is already set. If this is the speaker's window, the main window may have set it.
  if (step !== undefined) mainView.setState(({ posedQuestion }) => ({ posedQuestion: posedQuestion ?? { step } }))
}
