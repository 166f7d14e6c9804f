import { create } from 'zustand'
import type { Sentence } from '../../engine/kernel/role.ts'

export const CHOICE_LETTERS = ['A', 'B', 'C'] as const

/**
 * The part of the quiz that keyboard shortcuts and the narration use. The rest of the quiz code is loaded only in
 * Predict mode.
 */
interface QuizControls {
  /** Replaces the narration: first the question, and after the answer a description of the step. */
  readonly sentence?: Sentence | undefined
  /** Picks a lettered choice by its index. Defined only while a question is open. */
  readonly choose?: ((place: number) => void) | undefined
  /** Undefined if there are no more questions. */
  readonly goToNextQuestion?: (() => void) | undefined
}

export const useQuizControls = create<QuizControls>()(() => ({}))
