import type { TakenTransition } from '../enabledTransitions.ts'
import type { ModelCheckResult, ModelCheckTrace } from '../modelCheckResult.ts'
import { DEFAULT_MODEL_CHECK_BOUNDS, type ModelCheckBounds } from '../modelCheckSpec.ts'
import type { StateSpace } from '../stateSpace.ts'

export interface FoundCounterexample<M, T> {
  readonly trace: ModelCheckTrace<M, T>
  readonly details: Pick<ModelCheckResult, 'depth' | 'property' | 'mayNotBeShortest'>
}

const SHORTEST_SEARCH_LIMITS = { states: 30_000, memory: 100 } as const

/**
 * Returns the bounds of the second search, which looks for a shortest counterexample after the first search has found
 * one that may be longer.
 *
 * @param depth the length of the longest counterexample that would be an improvement.
 */
export const boundsForShortestTraceSearch = (
  bounds: ModelCheckBounds,
  depth = DEFAULT_MODEL_CHECK_BOUNDS.depth,
): ModelCheckBounds => ({
  ...bounds,
  depth,
  states: SHORTEST_SEARCH_LIMITS.states,
  memory: Math.min(SHORTEST_SEARCH_LIMITS.memory, bounds.memory),
})

/** Decodes a path that ends in a violation of the property. */
export function createCounterexample<S, M, T, C>(
  { successors, script }: StateSpace<S, M, T, C>,
  path: readonly TakenTransition[],
  property: string,
  isShortest: boolean,
): FoundCounterexample<M, T> {
  const trace = {
    transitions: path.flatMap(({ row, kind, target, next }) => successors.describeTransitions(row, kind, target, next)),
    choices: path.flatMap(({ next }) => next.choices),
    addresses: script.addresses,
  }
  return { trace, details: { depth: path.length, property, ...(!isShortest && { mayNotBeShortest: true as const }) } }
}
