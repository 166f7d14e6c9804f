import { formatRingCount } from '../../model/ringCycles.ts'
import { getVariantInvariantStatuses, type VariantComparison, variantStepAt } from './variantComparison.ts'
import { describeVariantViolations, type VariantSummary, violatesRingCountInvariant } from './variantText.ts'

/** Returns each variant with its frame and the status of its invariants, at a position of the shared timeline. */
export function getVariantsAt(comparison: VariantComparison, position: number) {
  return comparison.columns.map((column, index) => {
    const frame = column.recording.frame(variantStepAt(comparison, index, position))
    return { ...column, frame, statuses: getVariantInvariantStatuses(comparison, column, frame) }
  })
}

/** Returns the number of rings and the violated invariants of each variant at a position. */
export function summarizeVariantsAt(comparison: VariantComparison, position: number): VariantSummary[] {
  return getVariantsAt(comparison, position).map(({ variant, frame, statuses }) => ({
    variant,
    rings: formatRingCount(frame),
    ringsBroken: violatesRingCountInvariant(statuses),
    broken: describeVariantViolations(statuses),
  }))
}
