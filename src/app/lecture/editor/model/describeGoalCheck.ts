import { comparisonOf } from '../../../../engine/scenario/comparisons.ts'
import type { RunResultCheck } from '../../../../engine/scenario/scenario.ts'
import { describeRunResultCheck, formatValueOfKeyStepCheck } from './describeRunResultCheck.ts'

const PHRASES = { equals: '', at_least: 'at least ', at_most: 'at most ', below: 'below ', includes: 'a list with ' }

function formatRequiredValue(check: RunResultCheck): string {
  const name = comparisonOf(check)
  return PHRASES[name] + formatValueOfKeyStepCheck(check[name])
}

/** Describes a check of a goal, which may also compare with a bound or count the items of a list. */
export function describeGoalCheck(check: RunResultCheck, invariantLabels?: ReadonlyMap<string, string>): string {
  const { path, where } = check
  if (where) {
    const conditions = where.map((one) => `“${one.path}” is ${formatRequiredValue(one)}`).join(' and ')
    return `The number of ${path.replaceAll('.', ' ')} whose ${conditions} is ${formatRequiredValue(check)}`
  }
  const equals = comparisonOf(check) === 'equals' ? check.equals : formatRequiredValue(check)
  return describeRunResultCheck({ path, equals }, invariantLabels)
}
