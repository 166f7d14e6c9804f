import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount, formatWithSeparators } from '../../../engine/text/plural.ts'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../../narration/sentence.ts'
import { FRESH_READ_ASSUMPTIONS } from '../model/stalenessText.ts'
import type { QuorumSizesAndLostDisks } from '../pages/explore/metrics.ts'
import {
  describeQuorumPair,
  formatReplicaNamesByIndex,
  quorumPairWithLeastOverlap,
} from '../pages/explore/quorumPair.ts'
import type { QuorumTradeoffs } from './tradeoffs.ts'
import { findLeastOverlappingQuorums, findSizesWithOppositeOverlapResult } from './worstCase.ts'

export function formatLeastQuorumOverlapHeadline(sizes: QuorumSizesAndLostDisks): Sentence {
  const { n, w, r, lost } = sizes
  const { isStale, overlap } = findLeastOverlappingQuorums(sizes)
  if (isStale) {
    const others = n - w
    const asked = r < others ? `${r} of the other ${others}` : `the other ${others === 1 ? 'one' : others}`
    return say`${wrongValueInSentence('A read can be stale')}, because the quorums need not overlap. The write reaches ${w} of the ${n} replicas, and the read may ask only ${asked}.`
  }
  const shared = overlap.length === 1 ? `replica ${formatReplicaNamesByIndex(overlap)}` : `${overlap.length} replicas`
  if (lost >= overlap.length)
    return say`${wrongValueInSentence('A read can be stale')}, although the quorums overlap. In the worst case, they share only ${shared}, and ${overlap.length === 1 ? 'its disk is' : 'their disks are'} lost.`
  if (lost > 0)
    return say`${changedValueInSentence('A read cannot be stale')} if clocks are correct. The quorums overlap in at least ${shared}, and only ${formatCount(lost, 'disk')} ${lost === 1 ? 'is' : 'are'} lost.`
  return say`${changedValueInSentence('A read cannot be stale')} ${FRESH_READ_ASSUMPTIONS}. Even in the worst case, the quorums overlap in ${shared}.`
}

/** Lists the sizes in `to` that differ from those in `from`, such as "W = 2 and R = 1". */
const formatChangedQuorumSizes = (from: ReplicaCountAndQuorumSizes, to: ReplicaCountAndQuorumSizes): string =>
  (['n', 'w', 'r'] as const)
    .filter((name) => to[name] !== from[name])
    .map((name) => `${name.toUpperCase()} = ${to[name]}`)
    .join(' and ')

/**
 * Describes a small change to the sizes that would turn a stale read into a fresh one, or a fresh read into a stale
 * one.
 */
export function describeSizesWithOppositeOverlapResult(sizes: ReplicaCountAndQuorumSizes): string {
  const opposite = findSizesWithOppositeOverlapResult(sizes)
  const changes = formatChangedQuorumSizes(sizes, opposite)
  const { isStale, overlap } = findLeastOverlappingQuorums(opposite)
  return isStale
    ? `A change to ${changes} would let the read miss the write.`
    : `A change to ${changes} would make the quorums overlap at replica ${formatReplicaNamesByIndex(overlap)}.`
}

/** A larger number of read quorums would not fit on one line. */
const MAX_COUNTED_QUORUMS = 99_999

export function formatCountOfQuorumsThatMissWrite({ all, stale }: QuorumTradeoffs['readQuorums']): string {
  if (stale === 0) return 'Every possible read quorum has the new value.'
  if (stale === all) return 'No replica has the new value anymore.'
  if (all > MAX_COUNTED_QUORUMS) return 'Some possible read quorums miss the new value.'
  return `${formatWithSeparators(stale)} of ${formatWithSeparators(all)} read quorums ${stale === 1 ? 'misses' : 'miss'} the new value.`
}

/** Completes the answer to "Can both sides of a partition accept writes?". */
export function describeWritesDuringPartition(n: number, canBothSidesWrite: boolean): string {
  if (n === 1) return 'there is only 1 replica'
  return canBothSidesWrite ? 'writes can conflict' : 'at most one side can'
}

/** Describes the figure for screen readers. */
export function describeLeastQuorumOverlapFigure(system: QuorumSizesAndLostDisks): string {
  const pair = quorumPairWithLeastOverlap(system)
  return `${formatCount(system.n, 'replica')}. The write quorum is ${formatReplicaNamesByIndex(pair.write)}. The worst-case read quorum is ${formatReplicaNamesByIndex(pair.read)}. ${describeQuorumPair(pair)}`
}
