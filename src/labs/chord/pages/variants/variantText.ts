import { describeUserAction } from '../../../../ui/timeline/actionText.ts'
import type { ChordVariantComparison, VariantInvariantStatus } from './variantComparison.ts'

/**
 * Lists the invariants that a variant violates, such as "violates “At most one ring”". Returns undefined if there are
 * none.
 */
export function describeVariantViolations(statuses: readonly VariantInvariantStatus[]): string | undefined {
  const labels = statuses.flatMap(({ property, state }) => (state === 'violated' ? [property.label] : []))
  return labels.length === 0 ? undefined : `violates ${labels.map((label) => `“${label}”`).join(', ')}`
}

/** The summary of one variant at a position. */
export interface ChordVariantStatusSummary {
  readonly variant: string
  readonly rings: string
  /** Whether the number of rings violates an invariant. */
  readonly ringsBroken: boolean
  readonly broken: string | undefined
}

/** The properties that constrain the number of rings. */
const RING_COUNT_PROPERTIES: ReadonlySet<string> = new Set(['AtLeastOneRing', 'AtMostOneRing'])

/** Returns whether a variant violates an invariant about the number of rings. */
export function violatesRingCountInvariant(statuses: readonly VariantInvariantStatus[]): boolean {
  return statuses.some(({ property, state }) => state === 'violated' && RING_COUNT_PROPERTIES.has(property.name))
}

/** Describes the differences between the variants for screen readers. */
export function describeChordVariantStatuses(summaries: readonly ChordVariantStatusSummary[]): string {
  const describe = ({ rings, broken }: ChordVariantStatusSummary) => (broken ? `${rings}, ${broken}` : rings)
  const [first = '', ...others] = summaries.map(describe)
  if (others.every((text) => text === first)) return `All three versions: ${first}.`
  return `${summaries.map((summary) => `${summary.variant}: ${describe(summary)}`).join('; ')}.`
}

/** Describes a position, such as "Action 8 of 10: fail 19", or "Start" before the first action. */
export function describeActionAtTimelinePosition(
  { alignment, script, protocol }: ChordVariantComparison,
  position: number,
): string {
  const part = alignment.partAt(position)
  const action = script[part - 1]
  if (position === 0 || action === undefined) return 'Start'
  return `Action ${part} of ${script.length}: ${describeUserAction(action, protocol, undefined)}`
}

export const VARIANT_INVARIANT_STATUS_LABELS = {
  holds: 'holds',
  violated: 'violated',
  pending: 'temporarily false',
} as const
