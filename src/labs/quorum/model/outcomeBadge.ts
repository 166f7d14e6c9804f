import type { classifyQuorumOperationResult } from '../../../protocols/quorum/result.ts'

/** The outcome of a request, shown as a badge in runs with a network partition. */
export type OutcomeBadgeKind = NonNullable<ReturnType<typeof classifyQuorumOperationResult>>

/** The symbol before the badge's text. */
export const OUTCOME_BADGE_SYMBOLS: Readonly<Record<OutcomeBadgeKind, string>> = {
  stored: '✓',
  fresh: '✓',
  stale: '≠',
  NIL: '○',
  refused: '✕',
  unknown: '?',
}
