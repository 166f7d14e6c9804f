import { formatRingCount } from '../../model/ringCycles.ts'
import {
  type ChordVariantComparison,
  getVariantInvariantStatuses,
  variantStepAtTimelinePosition,
} from './variantComparison.ts'
import { type ChordVariantStatusSummary, describeVariantViolations, violatesRingCountInvariant } from './variantText.ts'

/** Returns each variant with its frame and the status of its invariants, at a position of the shared timeline. */
export function getVariantFramesAtTimelinePosition(comparison: ChordVariantComparison, position: number) {
  return comparison.columns.map((column, index) => {
    const frame = column.recording.frame(variantStepAtTimelinePosition(comparison, index, position))
    return { ...column, frame, statuses: getVariantInvariantStatuses(comparison, column, frame) }
  })
}

/** Returns the number of rings and the violated invariants of each variant at a position. */
export function summarizeVariantsAtTimelinePosition(
  comparison: ChordVariantComparison,
  position: number,
): ChordVariantStatusSummary[] {
  return getVariantFramesAtTimelinePosition(comparison, position).map(({ variant, frame, statuses }) => ({
    variant,
    rings: formatRingCount(frame),
    ringsBroken: violatesRingCountInvariant(statuses),
    broken: describeVariantViolations(statuses),
  }))
}
