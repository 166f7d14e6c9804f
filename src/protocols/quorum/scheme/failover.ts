import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  formatReplicaValue,
  type QuorumContext,
  type QuorumMessage,
  type QuorumNodeName,
  type QuorumReplicaState,
} from '../messages.ts'
import { quorumMilestones } from '../milestones.ts'
import { clientInSentence, replicasInSentence } from '../narrationText.ts'
import type { QuorumSettings } from '../settings.ts'
import { mergeNewestVersions, type ReplicaValue } from '../versions.ts'
import { adoptLeaderTerm, forwardToFollowers, getFollowersForKey, getLeaderStateForKey } from './leaderState.ts'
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
  const self = ctx.self as QuorumNodeName
  const isNew = term > order.term || order.heard === null
  adoptLeaderTerm(order, k, term, self, quorum)
  // Ignore a request that was meant for another replica.
  if (getLeaderOfTerm(k, order.term, quorum) !== self) return false
  const isKnown = order.waiting.some((item) => item.request.operation === operation)
  const own = put === undefined ? {} : { put: { value: put.value, version: { ...put.version } } }
  if (!isKnown) order.waiting.push({ from, request: { operation, key: k, term, ...own } })
  if (!isNew) {
    ctx.explain?.({
      line: 'take.adopt',
      says: say`Replica ${nodeInSentence(ctx.self)} queues the request from ${clientInSentence(from)} until the failover is complete`,
    })
    resendFailoverMessages(order, k, quorum, ctx)
    return false
  }
  order.heard = []
  const others = getFollowersForKey(k, self, quorum)
  for (const name of others) ctx.send(name, { kind: 'collect', key: k, term })
  ctx.announce?.({
    line: 'take.collect',
    value: `term ${term}`,
    says: say`Replica ${nodeInSentence(ctx.self)} ${changedValueInSentence(`starts the failover`)} to become the leader of term ${term}`,
    ...(others.length > 0 ? { sends: say`asks ${replicasInSentence(others)} for the latest value` } : {}),
    milestone: quorumMilestones.startFailover(self),
  })
  return advanceFailover(n, order, k, quorum, ctx)
}

/**
 * Resends failover messages that may have been lost, for example in a partition, so that the term eventually gets a
 * leader.
 */
function resendFailoverMessages(order: PerKeyLeaderState, k: string, quorum: QuorumSettings, ctx: QuorumContext): void {
  const others = getFollowersForKey(k, ctx.self as QuorumNodeName, quorum)
  const [found] = order.entries
  if (found !== undefined) {
    const behind = others.filter((name) => !found.acks.includes(name))
    forwardToFollowers(order, found, k, behind, ctx)
    return
  }
  const unresponsive = others.filter((name) => order.heard?.includes(name) !== true)
  for (const name of unresponsive) ctx.send(name, { kind: 'collect', key: k, term: order.term })
  ctx.explain?.({
    line: 'take.collect',
    value: `term ${order.term}`,
    sends: say`asks ${replicasInSentence(unresponsive)} for the latest value again`,
  })
}

/** Sends the new leader this replica's newest value, including unacknowledged puts, and adopts the new term. */
export function handleLatestValueRequest(
  n: QuorumReplicaState,
  { key: k, term }: Extract<QuorumMessage, { kind: 'collect' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const order = getLeaderStateForKey(n, k, ctx.self as QuorumNodeName, quorum)
  if (term < order.term) {
    ctx.send(from, { kind: 'deposed', key: k, term: order.term })
    ctx.explain?.({
      line: 'follow.if',
      says: say`Replica ${nodeInSentence(ctx.self)} rejects the request from ${nodeInSentence(from)}, because term ${term} is over`,
      sends: say`replies that the current term is ${order.term}`,
    })
    return
  }
  const copy = mergeNewestVersions([n.copies[k], ...order.entries.map((entry) => entry.copy)])
  adoptLeaderTerm(order, k, term, ctx.self as QuorumNodeName, quorum)
  ctx.send(from, { kind: 'collected', key: k, term, copy })
  ctx.explain?.({
    line: 'take.collect',
    value: formatReplicaValue(copy),
    says: say`Replica ${nodeInSentence(ctx.self)} accepts ${nodeInSentence(from)} as the leader of term ${term}`,
    sends: say`replies with its latest value, ${messageInSentence(formatReplicaValue(copy))}`,
  })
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
  const order = getLeaderStateForKey(n, k, ctx.self as QuorumNodeName, quorum)
  if (order.heard === null || term !== order.term || order.heard.includes(from)) {
    ctx.explain?.({
      says: say`Replica ${nodeInSentence(ctx.self)} ignores the value from ${nodeInSentence(from)}, because the failover no longer needs that value`,
    })
    return undefined
  }
  order.heard.push(from)
  const best = mergeNewestVersions([n.copies[k], copy])
  if (best !== null) n.copies[k] = best
  ctx.explain?.({
    line: 'take.adopt',
    value: `${order.heard.length + 1} of ${formatCount(getFailoverQuorum(quorum), 'replica')}`,
    says: say`Replica ${nodeInSentence(ctx.self)} receives the value ${formatReplicaValue(copy)} from ${nodeInSentence(from)} and keeps the newest, ${formatReplicaValue(best)}`,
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
  const found: ReplicaValue | null = mergeNewestVersions([n.copies[k]])
  if (found === null || quorum.ackAfter === 0) return true
  const self = ctx.self as QuorumNodeName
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
