import type { RunResultCheck } from './scenario.ts'

/** The fields of a check that compare its value. A check has exactly one of them. */
export const COMPARISONS = ['equals', 'at_least', 'at_most', 'below', 'includes'] as const

export const comparisonOf = (check: RunResultCheck): (typeof COMPARISONS)[number] =>
  COMPARISONS.find((name) => check[name] !== undefined) ?? 'equals'
