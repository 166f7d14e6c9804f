import type { Recording } from '../../engine/record/recording.ts'
import type { Step } from '../../engine/record/step.ts'
import { runAnimationPhase, type StepAnimationPhase } from './stepAnimation.ts'

/** One phase of one step, in which the figure moves something that matters. */
export interface MainMove {
  readonly step: number
  readonly phase: Exclude<StepAnimationPhase, 'rest'>
}

/** Returns the moves to animate, in order, among the steps that lead to a key step. */
export type MainMoveSelector = (steps: readonly Step[], recording: Recording) => readonly MainMove[]

const MAX_MOVE_ms = 600
const MAX_TOTAL_ms = 1900
/** With more moves, each would be too fast to follow. */
const MAX_MOVES = 5

const selectors: MainMoveSelector[] = []

/**
 * Lets the figure on screen choose what moves between key steps. Otherwise all steps share the time equally. Returns a
 * function that undoes the registration.
 */
export function registerMainMoveSelector(selector: MainMoveSelector): () => void {
  selectors.push(selector)
  return () => void selectors.splice(selectors.indexOf(selector), 1)
}

/** Returns the last moves after step `from` and up to step `to`, or undefined if the figure does not choose them. */
export function selectMainMoves(recording: Recording, from: number, to: number): MainMove[] | undefined {
  const select = selectors.at(-1)
  if (select === undefined) return undefined
  // The `range` of d3-array would add that whole library to the first load.
  const steps = Array.from({ length: to - from }, (_, i) => recording.step(from + 1 + i) ?? []).flat()
  return select(steps, recording).slice(-MAX_MOVES)
}

/** Animates the moves in order, then calls `after`. `show` must display a step at once. */
export function playMainMoves(
  moves: readonly MainMove[],
  speed: number,
  show: (step: number) => void,
  after: () => void,
): void {
  const duration = Math.min(MAX_MOVE_ms, MAX_TOTAL_ms / moves.length) / speed
  const play = (index: number): void => {
    const move = moves[index]
    if (move === undefined) after()
    else {
      // A message is on screen only before the step that delivers it.
      show(move.phase === 'landing' ? move.step - 1 : move.step)
      runAnimationPhase(move.phase, duration, () => play(index + 1))
    }
  }
  play(0)
}
