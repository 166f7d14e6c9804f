import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { QuorumContext } from '../facts.ts'
import type { QuorumMessage, QuorumNodeName, QuorumReplicaState } from '../messages.ts'
import type { QuorumSettings } from '../settings.ts'
import { mergeNewestVersions } from '../versions.ts'
import {
  adoptLeaderTerm,
  forwardToFollowers,
  getFollowersForKey,
  getLeaderStateForKey,
  rejectIfTermIsOver,
} from './leaderState.ts'
import type { ClientRequestToLeader, PerKeyLeaderState, PutAwaitingReplication } from './messages.ts'
import { getLeaderOfTerm } from './terms.ts'

/**
 * Returns how many replicas a new leader must hear from, including itself. An acknowledged put is on `ackAfter`
 * followers and the old leader, so any N − `ackAfter` replicas include one that has it.
 *
 * With `ackAfter` 0, this would require the old leader too, which is down. So N − 1 replicas are accepted, and a put
 * may be lost.
 */
const getFailoverQuorum = ({ n, ackAfter }: QuorumSettings): number => Math.max(1, n - Math.max(1, ackAfter))

/**
 * Handles a request for a term that has no active leader yet. The term's designated leader queues the request and asks
 * the other replicas for their values. Returns whether it can lead immediately.
 */
export function startLeaderFailover(
  n: QuorumReplicaState,
  order: PerKeyLeaderState,
  request: ClientRequestToLeader,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): boolean {
  const { key: k, term, operation, put } = request
  const { self } = ctx
  const isNew = term > order.term || order.heard === null
  adoptLeaderTerm(order, k, term, self, quorum)
  // Ignore a request that was meant for another replica.
  if (getLeaderOfTerm(k, order.term, quorum) !== self) return false
  const isKnown = order.waiting.some((item) => item.request.operation === operation)
  if (!isKnown) order.waiting.push({ from, request: { operation, key: k, term, ...(put && { put: copyData(put) }) } })
  if (!isNew) {
    ctx.note?.({ kind: 'requestQueued', from })
    resendFailoverMessages(order, k, quorum, ctx)
    return false
  }
  order.heard = []
  const others = getFollowersForKey(k, self, quorum)
  for (const name of others) ctx.send(name, { kind: 'collect', key: k, term })
  ctx.note?.({ kind: 'failoverStarted', term, replicas: others })
  return advanceFailover(n, order, k, quorum, ctx)
}

/**
 * Resends failover messages that may have been lost, for example in a partition, so that the term eventually gets a
 * leader.
 */
function resendFailoverMessages(order: PerKeyLeaderState, k: string, quorum: QuorumSettings, ctx: QuorumContext): void {
  const others = getFollowersForKey(k, ctx.self, quorum)
  const [found] = order.entries
  if (found !== undefined) {
    const behind = others.filter((name) => !found.acks.includes(name))
    forwardToFollowers(order, found, k, behind, ctx)
    return
  }
  const unresponsive = others.filter((name) => order.heard?.includes(name) !== true)
  for (const name of unresponsive) ctx.send(name, { kind: 'collect', key: k, term: order.term })
  ctx.note?.({ kind: 'latestValuesRequestedAgain', term: order.term, replicas: unresponsive })
}

/** Sends the new leader this replica's newest value, including unacknowledged puts, and adopts the new term. */
export function handleLatestValueRequest(
  n: QuorumReplicaState,
  message: Extract<QuorumMessage, { kind: 'collect' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { key: k, term } = message
  const order = getLeaderStateForKey(n, k, ctx.self, quorum)
  if (rejectIfTermIsOver(order, message, from, ctx)) return
  const copy = mergeNewestVersions([n.copies[k], ...order.entries.map((entry) => entry.copy)])
  adoptLeaderTerm(order, k, term, ctx.self, quorum)
  ctx.send(from, { kind: 'collected', key: k, term, copy })
  ctx.note?.({ kind: 'latestValueSent', to: from, term, copy })
}

/**
 * Handles another replica's value during a failover. Returns the key's leader state if this replica is now ready to
 * lead.
 */
export function handleLatestValueReply(
  n: QuorumReplicaState,
  { key: k, term, copy }: Extract<QuorumMessage, { kind: 'collected' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): PerKeyLeaderState | undefined {
  const order = getLeaderStateForKey(n, k, ctx.self, quorum)
  if (order.heard === null || term !== order.term || order.heard.includes(from)) {
    ctx.note?.({ kind: 'latestValueIgnored', from })
    return undefined
  }
  order.heard.push(from)
  const best = mergeNewestVersions([n.copies[k], copy])
  if (best !== null) n.copies[k] = best
  ctx.note?.({
    kind: 'latestValueMerged',
    from,
    copy,
    newest: best,
    count: order.heard.length + 1,
    need: getFailoverQuorum(quorum),
  })
  return advanceFailover(n, order, k, quorum, ctx) ? order : undefined
}

/**
 * Continues a failover, and returns whether this replica can start leading now. It must first have the values of enough
 * replicas. If `ackAfter` is above 0, it must also replicate the newest value; it then starts that replication and
 * returns false.
 */
function advanceFailover(
  n: QuorumReplicaState,
  order: PerKeyLeaderState,
  k: string,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): boolean {
  if (order.heard === null || order.heard.length + 1 < getFailoverQuorum(quorum) || order.entries.length > 0)
    return false
  const found = mergeNewestVersions([n.copies[k]])
  if (found === null || quorum.ackAfter === 0) return true
  const { self } = ctx
  const entry: PutAwaitingReplication = {
    operation: null,
    client: self,
    copy: found,
    acks: [self],
    forwarded: false,
    answered: false,
  }
  forwardToFollowers(order, entry, k, getFollowersForKey(k, self, quorum), ctx)
  order.entries.push(entry)
  return false
}
