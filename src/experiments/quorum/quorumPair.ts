import { range } from 'd3-array'
import { withoutItems } from '../../engine/text/collections.ts'
import { formatReplicaNames } from '../../narration/quorum/phrases.ts'
import { bitMaskToIndices, clearHighestBits } from '../../protocols/quorum/combinatorics.ts'
import type { ReplicaCountAndQuorumSizes } from './wars.ts'

export interface QuorumSizesAndLostDisks extends ReplicaCountAndQuorumSizes {
  /** The number of replicas that have lost the last write. At most W. */
  readonly lost: number
}

/** One write quorum and one read quorum. Replicas are zero-based indices. */
export interface WriteAndReadQuorumPair {
  readonly write: readonly number[]
  /** The members of the write quorum that have lost their data. */
  readonly lost: readonly number[]
  readonly read: readonly number[]
}

/** Returns the pair with the smallest overlap: the first W replicas and the last R replicas. */
export function quorumPairWithLeastOverlap({ n, w, r, lost }: QuorumSizesAndLostDisks): WriteAndReadQuorumPair {
  return { write: range(w), lost: range(w - lost, w), read: range(n - r, n) }
}

/** Converts two bitmasks to a pair. The last `lost` members of the write quorum have lost their data. */
export function quorumPairFromBitmasks(write: number, read: number, lost: number): WriteAndReadQuorumPair {
  const held = clearHighestBits(write, lost)
  return { write: bitMaskToIndices(write), lost: bitMaskToIndices(write ^ held), read: bitMaskToIndices(read) }
}

/** Returns the replicas that are in both quorums. */
export const replicasInBothQuorums = ({ write, read }: WriteAndReadQuorumPair): number[] =>
  write.filter((i) => read.includes(i))

/** Returns the replicas that are in both quorums and still have the value. */
export const getIntactReplicasInOverlap = (pair: WriteAndReadQuorumPair): number[] =>
  withoutItems(replicasInBothQuorums(pair), pair.lost)

export const replicaIndexToName = (index: number): string => `N${index + 1}`

/** Formats zero-based indices as a list of replica names, such as "N1 and N3". */
export const formatReplicaNamesByIndex = (indices: readonly number[]) =>
  formatReplicaNames(indices.map(replicaIndexToName))

/** Explains whether a read with this pair of quorums sees the write, and why. */
export function describeQuorumPair(pair: WriteAndReadQuorumPair): string {
  const both = replicasInBothQuorums(pair)
  const surviving = getIntactReplicasInOverlap(pair)

  if (both.length === 0) return 'The quorums do not overlap, so the read is stale.'
  if (surviving.length === 0) {
    const holds = both.length === 1 ? 'that replica has lost its disk' : 'those replicas have lost their disks'
    return `The quorums overlap in ${formatReplicaNamesByIndex(both)}, but ${holds}, so the read is stale.`
  }
  if (surviving.length === both.length)
    return `The quorums overlap in ${formatReplicaNamesByIndex(both)}, so the read sees the write.`
  return `The quorums overlap in ${formatReplicaNamesByIndex(both)}. The value survives on ${formatReplicaNamesByIndex(surviving)}, so the read sees the write.`
}
