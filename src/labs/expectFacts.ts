import type { ExpectedResultValue } from '../engine/scenario/scenario.ts'

/** Returns the checks of a key step from the expected value at each path. */
export const checksFromExpectedValues = (facts: Readonly<Record<string, unknown>>): readonly ExpectedResultValue[] =>
  Object.entries(facts).map(([path, equals]) => ({ path, equals }))
