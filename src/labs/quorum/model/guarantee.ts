import { findOperationById } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { formatReplicaNames } from '../../../narration/quorum/phrases.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumReadResponse } from '../../../protocols/quorum/messages.ts'
import { isSamePut } from '../../../protocols/quorum/versions.ts'
import type { ReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { sendersOfReplies, totalReplicaVotes } from '../../../protocols/quorum/votes.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import type { DisplayedPutAndGet } from './displayedOperations.ts'
import { describeQuorumGuarantee, describeWeightedQuorumGuarantee } from './stalenessText.ts'
import { isQuorumPut, quorumOperationsOf, verdictOnQuorumGet } from './typedFrame.ts'

type Sizes = Pick<QuorumConfig, 'scheme' | 'n' | 'w' | 'r' | 'ackAfter'> & Partial<QuorumConfig>

/**
 * The guarantee that N, W and R give. `on` is the condition with its numbers, such as "2 + 2 > 3". `text` explains the
 * consequence, and `kept` says whether the guarantee holds.
 */
export interface ReplicationGuarantee {
  readonly on: string
  readonly text: string
  readonly kept: boolean
}

/** Returns the number of followers that must store a put before the leader replies. It is at most N - 1. */
export const countRequiredFollowerAcks = ({ n, ackAfter }: Sizes): number => Math.min(ackAfter, n - 1)

/**
 * Describes what N, W and R guarantee under the scenario's replication scheme. `conditions` are further requirements,
 * such as "no replica loses its disk".
 */
export function replicationGuaranteeOf(sizes: Sizes, conditions: readonly string[] = []): ReplicationGuarantee {
  const { scheme, n, w, r } = sizes
  if (scheme === 'leader') return leaderGuarantee(n, countRequiredFollowerAcks(sizes))
  if (scheme === 'everyone') {
    const text = 'Writes have no versions, so quorums cannot guarantee the latest value.'
    return { on: 'Unordered', text, kept: false }
  }
  const total = totalReplicaVotes(sizes)
  const isGuaranteed = w + r > total
  return {
    on: `${w} + ${r} ${isGuaranteed ? '>' : '≤'} ${total}`,
    text: sizes.votes
      ? describeWeightedQuorumGuarantee(isGuaranteed, conditions)
      : describeQuorumGuarantee(n, w, r, conditions),
    kept: isGuaranteed,
  }
}

/** Returns a sentence for each displayed request that overrides the scenario's W or R. Each ends with a space. */
export const describeOverriddenQuorumSizes = ({ put, get }: DisplayedPutAndGet): string =>
  (put?.level ? `This write uses W = ${put.need}. ` : '') + (get?.level ? `This read uses R = ${get.need}. ` : '')

/** Whether the quorums of the displayed put and get actually overlapped. */
export interface QuorumOverlapOutcome {
  /**
   * `disjointButFresh`: the quorums do not overlap, but the get still saw the value. The write reached a replica of the
   * read quorum after the put had returned.
   */
  readonly kind: 'putNotOk' | 'overlap' | 'disjointButFresh' | 'disjoint'
  /** The value of the put. */
  readonly value: string
  /** The replies to the get from replicas that had acknowledged the put, or held its value. */
  readonly replies: readonly QuorumReadResponse[]
}

/**
 * Reports whether the displayed get's read quorum overlapped the write quorum of the last put before it.
 *
 * If W + R > N (`isGuaranteed`), the quorums always overlap, so there is normally nothing to report. The exception is a
 * failed put, because the guarantee covers only successful puts.
 */
export function checkQuorumOverlap(
  frame: Frame,
  { put: drawn, get }: DisplayedPutAndGet,
  isGuaranteed: boolean,
): QuorumOverlapOutcome | undefined {
  if (isGuaranteed) {
    if (drawn === undefined || drawn.status === 'pending' || drawn.status === 'ok') return undefined
    return { kind: 'putNotOk', value: drawn.value, replies: [] }
  }
  const newest = get && verdictOnQuorumGet(findOperationById(frame.operations, get.id))?.newest
  if (!newest) return undefined
  const put = quorumOperationsOf(frame)
    .filter(isQuorumPut)
    .find((other) => isSamePut(versionWrittenByPut(other), newest))
  if (put === undefined) return undefined
  const { value } = put.description
  const both = get.answers.filter(({ from }) => put.result?.acks.includes(from))
  if (both.length > 0) return { kind: 'overlap', value, replies: both }
  const late = get.answers.filter(({ copy }) => copy !== null && isSamePut(copy.version, newest))
  return { kind: late.length > 0 ? 'disjointButFresh' : 'disjoint', value, replies: late }
}

/** @param total The word that the sentence compares W + R with: "N", or "total votes" for weighted voting. */
export function formatOverlapOutcome(outcome: QuorumOverlapOutcome, total = 'N'): string {
  const value = truncateLabel(outcome.value, MAX_VALUE_LENGTH)
  const names = sendersOfReplies(outcome.replies)
  const responders = names.length > 2 ? `${names.length} replicas` : formatReplicaNames(names)
  return {
    putNotOk: `W + R > ${total} covers only successful writes, and the write of ${value} failed.`,
    overlap: `W + R ≤ ${total}, but this time the quorums happen to overlap in ${responders}.`,
    disjointButFresh: `The quorums do not overlap, but ${responders} got the value ${value} before responding.`,
    disjoint: `W + R ≤ ${total}: this read quorum does not overlap the write quorum that stored ${value}.`,
  }[outcome.kind]
}

/** Longer values are truncated, so that the sentence about the overlap fits in two lines. */
const MAX_VALUE_LENGTH = 8

function leaderGuarantee(n: number, followers: number): ReplicationGuarantee {
  const kept = followers > 0
  const text = kept
    ? `A completed write is on at least ${followers + 1} of ${formatCount(n, 'replica')}, so it survives a leader crash.`
    : n === 1
      ? 'There are no followers, so the data is unavailable if the leader crashes.'
      : 'The leader replies before it replicates a write, so a crash can lose the write.'
  return { on: `F = ${followers}`, text, kept }
}

/** Explains why the chance of a stale read does not apply to a scheme. Returns undefined for quorums. */
export function explainWhyNoStalenessTable(scheme: QuorumConfig['scheme'], votes?: ReplicaVotes): string | undefined {
  if (votes !== undefined)
    return 'This table assumes that every replica has one vote. With weighted voting, quorums have different numbers of replicas.'
  if (scheme === 'leader')
    return 'This table applies only to quorums. Here the leader handles every read and write of a key, so there are no read or write quorums.'
  if (scheme === 'everyone')
    return 'This table assumes that a read picks the newest of its R responses. Here writes have no versions, so a read cannot tell which is newest.'
  return undefined
}
