import { formatRingCount } from '../../model/ringCycles.ts'
import { getVariantInvariantStatuses, type VariantComparison, variantStepAt } from './variantComparison.ts'
import { describeVariantViolations, type VariantSummary, violatesRingCountInvariant } from './variantText.ts'

/** Returns the number of rings and the violated invariants of each variant at a position. */
export function summarizeVariantsAt(comparison: VariantComparison, position: number): VariantSummary[] {
  return comparison.columns.map((column, index) => {
    const frame = column.recording.frame(variantStepAt(comparison, index, position))
    const statuses = getVariantInvariantStatuses(comparison, column, frame)
    return {
      variant: column.variant,
      rings: formatRingCount(frame),
      ringsBroken: violatesRingCountInvariant(statuses),
      broken: describeVariantViolations(statuses),
    }
  })
}
