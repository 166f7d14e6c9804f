import type { ResultCheck } from '../engine/scenario/scenario.ts'

/** Returns the checks of a key step from the expected value at each path. */
export const expectFacts = (facts: Readonly<Record<string, unknown>>): readonly ResultCheck[] =>
  Object.entries(facts).map(([path, equals]) => ({ path, equals }))
