import { quorumPairWithLeastOverlap, replicasInBothQuorums, type WriteAndReadQuorumPair } from '../quorumPair.ts'
import type { ReplicaCountAndQuorumSizes } from '../wars.ts'

export const QUORUM_SLIDER_DEMO_KEY = 'k14'
export const QUORUM_SLIDER_DEMO_OLD_VALUE = 'v1'
export const QUORUM_SLIDER_DEMO_NEW_VALUE = 'v2'

export type QuorumPairNames = Readonly<Record<'writer' | 'reader' | 'key' | 'oldValue' | 'newValue', string>>

export const SLIDER_DEMO_NAMES: QuorumPairNames = {
  writer: '1. Writer',
  reader: '2. Reader',
  key: QUORUM_SLIDER_DEMO_KEY,
  oldValue: QUORUM_SLIDER_DEMO_OLD_VALUE,
  newValue: QUORUM_SLIDER_DEMO_NEW_VALUE,
}

/** The names in the Quorums chapter. A key step selects them with `"show": { "cart": true }`. */
export const SHOPPING_CART_NAMES: QuorumPairNames = {
  writer: 'alice',
  reader: 'bob',
  key: 'cart',
  oldValue: 'book',
  newValue: 'pen',
}

/** Returns the write quorum and the read quorum that share the fewest replicas. Replicas are indices from 0. */
export const findLeastOverlappingQuorums = (sizes: ReplicaCountAndQuorumSizes) =>
  withOverlapAndResult(quorumPairWithLeastOverlap({ ...sizes, lost: 0 }))

/** Adds the overlap of two quorums, and the result that the read must have if no disk is lost. */
export function withOverlapAndResult(pair: WriteAndReadQuorumPair) {
  const overlap = replicasInBothQuorums(pair)
  const isStale = overlap.length === 0
  return {
    ...pair,
    overlap,
    isStale,
    /** The value that the read returns. */
    result: isStale ? QUORUM_SLIDER_DEMO_OLD_VALUE : QUORUM_SLIDER_DEMO_NEW_VALUE,
  }
}

/**
 * Returns similar sizes with the opposite result: they allow a stale read if the given sizes do not, and the reverse.
 * Changes R if that is enough, and otherwise W or N.
 */
export function findSizesWithOppositeOverlapResult({
  n,
  w,
  r,
}: ReplicaCountAndQuorumSizes): ReplicaCountAndQuorumSizes {
  if (w + r <= n) return { n, w, r: n - w + 1 }
  if (w < n) return { n, w, r: n - w }
  if (r < n) return { n, w: n - r, r }
  return n === 1 ? { n: 2, w, r } : { n, w: n - 1, r: 1 }
}
