import { findOperationById, type UserOperation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import {
  type QuorumOperationVerdict,
  versionWrittenByPut,
} from '../../../protocols/quorum/invariants/checkOperation.ts'
import type { QuorumPutResult, QuorumReadResponse, QuorumRequest } from '../../../protocols/quorum/messages.ts'
import { isSamePut } from '../../../protocols/quorum/versions.ts'
import { totalVotesOf } from '../../../protocols/quorum/votes.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { formatReplicaNames } from '../text.ts'
import type { DisplayedOperations } from './displayedOperations.ts'
import { describeQuorumGuarantee, describeWeightedQuorumGuarantee } from './stalenessText.ts'

type Sizes = Pick<QuorumConfig, 'scheme' | 'n' | 'w' | 'r' | 'ackAfter'> &
  Partial<Pick<QuorumConfig, 'nodes' | 'votes'>>

/**
 * The guarantee that a scenario's sizes give. `on` is the condition, such as "2 + 2 > 3", and `kept` is whether the
 * guarantee holds.
 */
export interface ReplicationGuarantee {
  readonly on: string
  readonly text: string
  readonly kept: boolean
}

/** Returns the number of followers that must store a put before the leader replies. It is at most N - 1. */
export const requiredFollowerAcks = ({ n, ackAfter }: Pick<Sizes, 'n' | 'ackAfter'>): number =>
  Math.min(ackAfter, n - 1)

/**
 * Describes the guarantee of the sizes under the scenario's replication scheme, provided that the `conditions` hold.
 */
export function replicationGuaranteeOf(sizes: Sizes, conditions: readonly string[] = []): ReplicationGuarantee {
  const { scheme, n, w, r } = sizes
  if (scheme === 'leader') return leaderGuarantee(n, requiredFollowerAcks(sizes))
  if (scheme === 'everyone') {
    const text = 'Writes have no versions, so quorums cannot guarantee the latest value.'
    return { on: 'Unordered', text, kept: false }
  }
  const total = totalVotesOf(sizes)
  const isGuaranteed = w + r > total
  return {
    on: `${w} + ${r} ${isGuaranteed ? '>' : '≤'} ${total}`,
    text: sizes.votes
      ? describeWeightedQuorumGuarantee(isGuaranteed, conditions)
      : describeQuorumGuarantee(n, w, r, conditions),
    kept: isGuaranteed,
  }
}

/** Names the displayed requests that set their own W or R. Returns undefined if both use the scenario's sizes. */
export function describeOwnLevels({ put, get }: Pick<DisplayedOperations, 'put' | 'get'>): string | undefined {
  const sentences = [
    ...(put?.level ? [`This write uses W = ${put.need}.`] : []),
    ...(get?.level ? [`This read uses R = ${get.need}.`] : []),
  ]
  return sentences.length === 0 ? undefined : sentences.join(' ')
}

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
 * If W + R > N (`isGuaranteed`), an overlap is certain and is not reported. The function then reports only a put that
 * failed, because the guarantee does not cover it.
 */
export function checkQuorumOverlap(
  { operations }: Frame<unknown>,
  { put: drawn, get }: Pick<DisplayedOperations, 'put' | 'get'>,
  isGuaranteed: boolean,
): QuorumOverlapOutcome | undefined {
  if (isGuaranteed) {
    if (drawn === undefined || drawn.status === 'pending' || drawn.status === 'ok') return undefined
    return { kind: 'putNotOk', value: drawn.value, replies: [] }
  }
  const operation = get && findOperationById(operations, get.id)
  const evaluation = (operation?.judgement as QuorumOperationVerdict | undefined)?.get
  if (get === undefined || evaluation === undefined || evaluation.newest === null) return undefined
  const { newest } = evaluation
  const put = operations.find((operation) => isPut(operation) && isSamePut(versionWrittenByPut(operation), newest))
  if (put === undefined) return undefined
  const { acks } = put.result as QuorumPutResult
  const { value } = put.description as QuorumRequest & { do: 'put' }
  const both = get.answers.filter(({ from }) => acks.includes(from))
  if (both.length > 0) return { kind: 'overlap', value, replies: both }
  const late = get.answers.filter(({ copy }) => copy !== null && isSamePut(copy.version, newest))
  return { kind: late.length > 0 ? 'disjointButFresh' : 'disjoint', value, replies: late }
}

/** @param total The name of the number that W + R is compared with. */
export function formatOverlapOutcome(outcome: QuorumOverlapOutcome, total = 'N'): string {
  const value = truncateLabel(outcome.value, MAX_VALUE_LENGTH)
  switch (outcome.kind) {
    case 'putNotOk':
      return `W + R > ${total} covers only successful writes, and the write of ${value} failed.`
    case 'overlap':
      return `W + R ≤ ${total}, but this time the quorums happen to overlap in ${formatResponders(outcome.replies)}.`
    case 'disjointButFresh':
      return `The quorums do not overlap, but ${formatResponders(outcome.replies)} got the value ${value} before responding.`
    case 'disjoint':
      return `W + R ≤ ${total}: this read quorum does not overlap the write quorum that stored ${value}.`
  }
}

const formatResponders = (replies: readonly QuorumReadResponse[]) =>
  replies.length > 2 ? `${replies.length} replicas` : formatReplicaNames(replies.map(({ from }) => from))

/** A longer value would make the sentence exceed two lines. */
const MAX_VALUE_LENGTH = 8

const isPut = ({ description }: UserOperation) => (description as QuorumRequest).do === 'put'

function leaderGuarantee(n: number, followers: number): ReplicationGuarantee {
  const on = `F = ${followers}`
  if (followers > 0) {
    const text = `A completed write is on at least ${followers + 1} of ${formatCount(n, 'replica')}, so it survives a leader crash.`
    return { on, text, kept: true }
  }
  const text =
    n === 1
      ? 'There are no followers, so the data is unavailable if the leader crashes.'
      : 'The leader replies before it replicates a write, so a crash can lose the write.'
  return { on, text, kept: false }
}

/** Explains why the chance of a stale read does not apply to a scheme. Returns undefined for quorums. */
export function explainWhyNoStalenessTable(
  scheme: QuorumConfig['scheme'],
  votes?: QuorumConfig['votes'],
): string | undefined {
  if (votes !== undefined)
    return 'This table assumes that every replica has one vote. With weighted voting, quorums have different numbers of replicas.'
  if (scheme === 'leader')
    return 'This table applies only to quorums. Here the leader handles every read and write of a key, so there are no read or write quorums.'
  if (scheme === 'everyone')
    return 'This table assumes that a read picks the newest of its R responses. Here writes have no versions, so a read cannot tell which is newest.'
  return undefined
}
