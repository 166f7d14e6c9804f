import { formatRingCount } from '../../model/ringCycles.ts'
import { getVariantInvariants, type VariantComparison, variantStepAt } from './variantComparison.ts'
import { describeVariantViolations, isRingCountViolated, type VariantSummary } from './variantText.ts'

/** Returns the number of rings and the violated invariants of each variant at a position. */
export function summarizeVariantsAt(comparison: VariantComparison, position: number): VariantSummary[] {
  return comparison.columns.map((column, index) => {
    const frame = column.recording.frame(variantStepAt(comparison, index, position))
    const statuses = getVariantInvariants(comparison, column, frame)
    return {
      variant: column.variant,
      rings: formatRingCount(frame),
      ringsBroken: isRingCountViolated(statuses),
      broken: describeVariantViolations(statuses),
    }
  })
}
