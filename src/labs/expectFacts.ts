import type { ExpectedResultValue } from '../engine/scenario/scenario.ts'

/**
 * Converts an object such as `{ 'cheapest.owned': 20 }` into a list of checks. Each key is a path into the results, and
 * its value is what the check expects there.
 */
export const checksFromExpectedValues = (facts: Readonly<Record<string, unknown>>): readonly ExpectedResultValue[] =>
  Object.entries(facts).map(([path, equals]) => ({ path, equals }))
