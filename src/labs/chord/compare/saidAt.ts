import { formatRingCount } from '../picture/rings.ts'
import { getVariantInvariants, type VariantComparison, variantStepAt } from './comparison.ts'
import { describeVariantViolations, isRingCountViolated, type VariantSummary } from './sentences.ts'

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
