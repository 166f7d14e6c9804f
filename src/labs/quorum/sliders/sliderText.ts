import type { Sentence } from '../../../engine/record/stepNote.ts'
import { formatCount, formatWithSeparators } from '../../../engine/text/plural.ts'
import type { QuorumSizesAndLostDisks } from '../../../experiments/quorum/quorumPair.ts'
import {
  describeQuorumPair,
  formatReplicaNamesByIndex,
  replicasInBothQuorums,
  type WriteAndReadQuorumPair,
} from '../../../experiments/quorum/quorumPair.ts'
import { findChosenQuorums } from '../../../experiments/quorum/sliders/sliderScenario.ts'
import {
  findLeastOverlappingQuorums,
  findSizesWithOppositeOverlapResult,
  QUORUM_SLIDER_DEMO_NEW_VALUE,
  SLIDER_DEMO_NAMES,
} from '../../../experiments/quorum/sliders/worstCase.ts'
import type { ReplicaCountAndQuorumSizes } from '../../../experiments/quorum/wars.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../../narration/sentence.ts'
import type { QuorumGetResult } from '../../../protocols/quorum/messages.ts'
import { FRESH_READ_ASSUMPTIONS } from '../model/stalenessText.ts'
import { quorumOperationsOf } from '../model/typedFrame.ts'
import type { QuorumRun } from '../typedRun.ts'
import type { QuorumTradeoffs } from './tradeoffs.ts'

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

/**
 * Tells the result of the read with the quorums that the user chose, and whether another choice avoids the overlap.
 * Returns undefined until the read has been simulated.
 */
export function formatChosenQuorumsHeadline(
  { scenario, recording }: Pick<QuorumRun, 'scenario' | 'recording'>,
  { newValue, oldValue } = SLIDER_DEMO_NAMES,
): Sentence | undefined {
  const get = quorumOperationsOf(recording.frame(recording.length)).find(({ description }) => description.do === 'get')
  const result = get?.result as QuorumGetResult | undefined
  if (result === undefined) return undefined
  const { n, w, r } = scenario.config
  const both = replicasInBothQuorums(findChosenQuorums(scenario))
  if (result.copy?.value !== QUORUM_SLIDER_DEMO_NEW_VALUE)
    return say`${wrongValueInSentence(`The read returns the old value ${oldValue}`)}, because the quorums do not overlap. This is possible because W + R = ${w + r} is not greater than N = ${n}.`
  const shared = both.length > MAX_NAMED_REPLICAS ? `${both.length} replicas` : formatReplicaNamesByIndex(both)
  const fresh = say`${changedValueInSentence(`The read returns ${newValue}`)}, because the quorums overlap in ${shared}.`
  if (w + r <= n) return say`${fresh} Another choice avoids the overlap, because W + R ≤ N.`
  if (w === n) return say`${fresh} No choice avoids an overlap: every replica has ${newValue}.`
  return say`${fresh} No choice avoids an overlap: only ${formatCount(n - w, 'replica')} ${n - w === 1 ? 'lacks' : 'lack'} ${newValue}, but R = ${r}.`
}

/** More replicas than this are counted instead of named. */
const MAX_NAMED_REPLICAS = 2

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
  const { isStale } = findLeastOverlappingQuorums(opposite)
  return isStale
    ? `A change to ${changes} would let the read miss the write.`
    : `A change to ${changes} would guarantee an overlap.`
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
export function describeQuorumPairFigure(n: number, pair: WriteAndReadQuorumPair, isWorstCase: boolean): string {
  return `${formatCount(n, 'replica')}. The write quorum is ${formatReplicaNamesByIndex(pair.write)}. The ${isWorstCase ? 'worst-case ' : ''}read quorum is ${formatReplicaNamesByIndex(pair.read)}. ${describeQuorumPair(pair)}`
}
