import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { QuorumMessageOf, QuorumNodeName } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { mergeNewestVersions } from '../versions.ts'
import type { LeaderBasedReplicaContext } from './leaderState.ts'
import {
  adoptLeaderTerm,
  createUnreplicatedPut,
  forwardToFollowers,
  getFollowersForKey,
  getLeaderOfTerm,
} from './leaderState.ts'
import type { ClientRequestToLeader } from './messages.ts'

/**
 * Returns how many replicas a new leader must hear from, including itself. An acknowledged put is on `ackAfter`
 * followers and the old leader, so any N − `ackAfter` replicas include one that has it.
 *
 * With `ackAfter` 0, the formula gives all N replicas, including the old leader, which is down. So the new leader waits
 * for only N − 1 replicas, and an acknowledged put may be lost.
 */
const getFailoverQuorum = ({ n, ackAfter }: QuorumSettings): number => Math.max(1, n - Math.max(1, ackAfter))

/**
 * Handles a request for a term that has no active leader yet. The term's designated leader queues the request and asks
 * the other replicas for their values. Returns whether it can lead immediately.
 */
export function startLeaderFailover(
  step: LeaderBasedReplicaContext,
  { term, operation, put }: ClientRequestToLeader,
  from: QuorumNodeName,
): boolean {
  const { order, key, quorum, ctx } = step
  const isNew = term > order.term || order.heard === null
  adoptLeaderTerm(step, term)
  // Ignore a request that was meant for another replica.
  if (getLeaderOfTerm(key, order.term, quorum) !== ctx.self) return false
  const isKnown = order.waiting.some((item) => item.request.operation === operation)
  if (!isKnown) order.waiting.push({ from, request: { operation, key, term, ...(put && { put: copyData(put) }) } })
  if (!isNew) {
    ctx.note?.({ kind: 'requestQueued', from })
    resendFailoverMessages(step)
    return false
  }
  order.heard = []
  const replicas = getFollowersForKey(step)
  for (const name of replicas) ctx.send(name, { kind: 'collect', key, term })
  ctx.note?.({ kind: 'failoverStarted', term, replicas })
  return advanceFailover(step)
}

/**
 * Resends failover messages that may have been lost, for example in a partition, so that the term eventually gets a
 * leader.
 */
function resendFailoverMessages(step: LeaderBasedReplicaContext): void {
  const { order, key, ctx } = step
  const [entry] = order.entries
  const replicas = getFollowersForKey(step).filter((name) => !(entry?.acks ?? order.heard)?.includes(name))
  if (entry !== undefined) return forwardToFollowers(step, entry, replicas)
  for (const name of replicas) ctx.send(name, { kind: 'collect', key, term: order.term })
  ctx.note?.({ kind: 'latestValuesRequestedAgain', term: order.term, replicas })
}

/** Sends the new leader this replica's newest value, including unacknowledged puts, and adopts the new term. */
export function sendLatestValueToNewLeader(step: LeaderBasedReplicaContext, term: number, from: QuorumNodeName): void {
  const { n, order, key, ctx } = step
  const copy = mergeNewestVersions([n.copies[key], ...order.entries.map((entry) => entry.copy)])
  adoptLeaderTerm(step, term)
  ctx.send(from, { kind: 'collected', key, term, copy })
  ctx.note?.({ kind: 'latestValueSent', to: from, term, copy })
}

/** Handles another replica's value during a failover. Returns whether this replica is now ready to lead. */
export function mergeValueDuringFailover(
  step: LeaderBasedReplicaContext,
  { term, copy }: QuorumMessageOf<'collected'>,
  from: QuorumNodeName,
): boolean {
  const { n, order, key, quorum, ctx } = step
  if (order.heard === null || term !== order.term || order.heard.includes(from)) {
    ctx.note?.({ kind: 'latestValueIgnored', from })
    return false
  }
  order.heard.push(from)
  const newest = mergeNewestVersions([n.copies[key], copy])
  if (newest !== null) n.copies[key] = newest
  ctx.note?.({
    kind: 'latestValueMerged',
    from,
    copy,
    newest,
    count: order.heard.length + 1,
    need: getFailoverQuorum(quorum),
  })
  return advanceFailover(step)
}

/**
 * Continues a failover, and returns whether this replica can start leading now. It must first have the values of enough
 * replicas. If `ackAfter` is above 0, it must also replicate the newest value; it then starts that replication and
 * returns false.
 */
function advanceFailover(step: LeaderBasedReplicaContext): boolean {
  const { n, order, key, quorum, ctx } = step
  if (order.heard === null || order.heard.length + 1 < getFailoverQuorum(quorum) || order.entries.length > 0)
    return false
  const newest = mergeNewestVersions([n.copies[key]])
  if (newest === null || quorum.ackAfter === 0) return true
  const entry = createUnreplicatedPut(step, null, ctx.self, newest)
  forwardToFollowers(step, entry)
  order.entries.push(entry)
  return false
}
