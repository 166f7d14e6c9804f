import type { EnabledTransitionFinder, TakenTransition } from '../enabledTransitions.ts'
import type { StateSpace } from '../stateSpace.ts'
import type { StateVector } from '../stateVector.ts'

/** Shortening stops after replaying this many transitions, because its cost is quadratic in the length of the path. */
const MAX_REPLAYED_TRANSITIONS = 10_000

/**
 * Shortens a path that ends in a violation. It removes each transition in turn, together with the later transitions
 * that depend on it, and keeps the change if the rest still reaches a violation. Yields the shortest path so far after
 * each attempt.
 */
export function* shortenCounterexamplePath<S, M, T, C>(
  original: readonly TakenTransition[],
  { successors }: StateSpace<S, M, T, C>,
  enabled: EnabledTransitionFinder<S, M, T, C>,
  isViolation: (row: StateVector) => boolean,
): Generator<readonly TakenTransition[]> {
  let path = original
  let replayed = 0
  const replayWithout = (removed: number): TakenTransition[] | undefined => {
    const shorter = path.slice(0, removed)
    let { row } = path[removed] as TakenTransition
    for (const { kind, target, next: wanted } of path.slice(removed + 1)) {
      if (isViolation(row)) break
      replayed++
      const { kinds, targets } = enabled.all(row)
      if (!kinds.some((other, i) => other === kind && targets[i] === target)) continue
      const outcomes = successors.after(row, kind, target)
      const next = outcomes.find(({ choices }) => choices.join() === wanted.choices.join()) ?? outcomes[0]
      if (next === undefined) continue
      shorter.push({ row, kind, target, next })
      row = next.row
    }
    return isViolation(row) ? shorter : undefined
  }
  for (let at = path.length - 1; at >= 0 && replayed < MAX_REPLAYED_TRANSITIONS; at = Math.min(at, path.length) - 1) {
    path = replayWithout(at) ?? path
    yield path
  }
}
