import type { QuorumRequestOutcome } from '../../experiments/quorum/requestRun.ts'
import type { RequiredQuorumOverlaps } from '../../experiments/quorum/voting.ts'
import type { QuorumSystem } from './quorumSystem.ts'

/** The data from which the lab draws the worked tables of a quorum problem. */
export type QuorumWorkedTables = { readonly system: QuorumSystem } & (
  | { readonly kind: 'pairs'; readonly rule: RequiredQuorumOverlaps }
  | { readonly kind: 'availability'; readonly p: number }
  | { readonly kind: 'requests'; readonly outcomes: readonly QuorumRequestOutcome[] }
)
