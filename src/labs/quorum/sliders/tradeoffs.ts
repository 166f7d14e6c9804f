import type { QuorumSizesAndLostDisks } from '../../../experiments/quorum/quorumPair.ts'
import {
  binomialCoefficient,
  countToleratedFailures,
  worstCaseStaleReadProbability,
} from '../../../protocols/quorum/combinatorics.ts'

export type QuorumTradeoffs = ReturnType<typeof computeQuorumTradeoffs>

/** Returns the largest W for which two write quorums fit on different sides of a network partition. */
export const largestMinorityWriteQuorum = (n: number): number => Math.floor(n / 2)

/** Answers the four questions about a choice of N, W and R. */
export function computeQuorumTradeoffs({ n, w, r, lost }: QuorumSizesAndLostDisks) {
  return {
    staleChance: worstCaseStaleReadProbability(n, w, r, lost),
    /** A stale read quorum consists only of replicas that lack the new value. */
    readQuorums: { all: binomialCoefficient(n, r), stale: binomialCoefficient(n - w + lost, r) },
    toleratedFailures: { write: countToleratedFailures(n, w), read: countToleratedFailures(n, r) },
    /** The run sends a read only to the chosen read quorum. Other replicas are asked after a timeout. */
    askedReplicas: { write: n, read: r },
    /** The rank of the reply that completes the quorum, where 1 is the fastest reply. */
    awaitedReply: { write: w, read: r },
    canBothSidesWrite: w <= largestMinorityWriteQuorum(n),
  }
}
