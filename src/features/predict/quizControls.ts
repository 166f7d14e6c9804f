import { create } from 'zustand'
import { closePanel } from '../../store/panel.ts'
import { mainView, useView } from '../../store/view.ts'
import type { FeatureCommand } from '../featureCommand.ts'

export const QUIZ_CHOICE_LETTERS = ['A', 'B', 'C'] as const

/** The part of the quiz that keyboard shortcuts use. The rest of the quiz code is loaded only in Predict mode. */
interface QuizControls {
  /** Picks a lettered choice by its index. Defined only while a question is open. */
  readonly choose?: (index: number) => void
  /** Undefined if there are no more questions. */
  readonly goToNextQuestion?: () => void
}

export const useQuizControls = create<QuizControls>()(() => ({}))

export const useIsInPredictMode = (): boolean => useView((view) => !view.revealsFuture)

/** Turns Predict mode on or off. The quiz needs the sidebar, so starting it closes any open panel. */
export function setPredictMode(on: boolean): void {
  if (on) closePanel()
  mainView.setState({ revealsFuture: !on })
}

export const TOGGLE_QUIZ_MODE_COMMAND: FeatureCommand = {
  id: 'predict',
  title: 'Turn Predict on or off',
  group: 'view',
  keys: ['q'],
  keywords: 'quiz question',
  run: () => setPredictMode(mainView.getState().revealsFuture),
}

export const QUIZ_COMMANDS: readonly FeatureCommand[] = [
  ...QUIZ_CHOICE_LETTERS.map(
    (letter, index): FeatureCommand => ({
      id: `answer-${letter}`,
      title: `Choose answer ${letter} in Predict`,
      group: 'steps',
      keys: [letter.toLowerCase()],
      run: () => useQuizControls.getState().choose?.(index),
      enabled: () => useQuizControls.getState().choose !== undefined,
    }),
  ),
  {
    id: 'next-question',
    title: 'Next question',
    group: 'steps',
    keys: ['n'],
    run: () => useQuizControls.getState().goToNextQuestion?.(),
    enabled: () => useQuizControls.getState().goToNextQuestion !== undefined,
  },
]
