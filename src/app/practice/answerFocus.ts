import type { PracticeProblem } from '../../problems/problem.ts'

/** The result line, or the "Show me" button of the part with this index. */
type FocusTarget = 'result' | number

let requested: { readonly type: string; readonly seed: number; readonly target: FocusTarget } | undefined

/** Says where the focus goes when the marked answer to this problem appears next: after marking, or after Back. */
export function requestAnswerFocus({ type, seed }: PracticeProblem, target: FocusTarget): void {
  requested = { type, seed, target }
}

export function findRequestedAnswerFocus({ type, seed }: PracticeProblem): FocusTarget | undefined {
  return requested?.type === type && requested.seed === seed ? requested.target : undefined
}

export function clearRequestedAnswerFocus(): void {
  requested = undefined
}
