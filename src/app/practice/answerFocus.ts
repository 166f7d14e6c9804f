import type { PracticeProblem } from '../../problems/problem.ts'

/** The result line, or the "Show me" button of the part with this index. */
type FocusTarget = 'result' | number

let requested: { readonly type: string; readonly seed: number; readonly target: FocusTarget } | undefined

/**
 * Chooses the element that gets the focus the next time this problem's result is shown. That happens after the student
 * submits an answer or returns from "Show me".
 */
export function requestAnswerFocus({ type, seed }: PracticeProblem, target: FocusTarget): void {
  requested = { type, seed, target }
}

export function findRequestedAnswerFocus({ type, seed }: PracticeProblem): FocusTarget | undefined {
  return requested?.type === type && requested.seed === seed ? requested.target : undefined
}

export function clearRequestedAnswerFocus(): void {
  requested = undefined
}
