import { callSegment, changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { type Name, type QuorumMessage, type ReplicaState, valueText } from '../messages.ts'
import { milestones } from '../milestones.ts'
import type { Quorum } from '../quorum.ts'
import { type Copy, newest } from '../versions.ts'
import { clientName, counted, replicaNames } from '../words.ts'
import type { Entry, KeyOrder, Request } from './messages.ts'
import { adoptTerm, followersOf, forward, orderOf, type ReplicaContext } from './order.ts'
import { leaderOf } from './terms.ts'

/**
 * The number of replicas, including itself, whose values a new leader needs, so that every acknowledged put is on at
 * least one of them. With `ackAfter` 0 it would need all replicas, but the old leader is down, so it settles for the
 * others.
 */
const enough = ({ n, ackAfter }: Quorum): number => Math.max(1, n - Math.max(1, ackAfter))

/**
 * Handles a request for a term that has no active leader yet. The term's designated leader queues the request and asks
 * the other replicas for their values. Returns whether it can lead immediately.
 */
export function takeOver(
  n: ReplicaState,
  order: KeyOrder,
  request: Request,
  from: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
): boolean {
  const { key: k, term, operation, put } = request
  const self = ctx.self as Name
  const isNew = term > order.term || order.heard === null
  adoptTerm(order, k, term, self, quorum)
  // Ignore a request that was meant for another replica.
  if (leaderOf(k, order.term, quorum) !== self) return false
  const isKnown = order.waiting.some((one) => one.request.operation === operation)
  const own = put === undefined ? {} : { put: { value: put.value, version: { ...put.version } } }
  if (!isKnown) order.waiting.push({ from, request: { operation, key: k, term, ...own } })
  if (!isNew) {
    ctx.explain?.({
      line: 'take.adopt',
      says: say`Replica ${nodeSegment(ctx.self)} queues the request from ${clientName(from)} until the failover is complete`,
    })
    askOn(order, k, quorum, ctx)
    return false
  }
  order.heard = []
  const others = followersOf(k, self, quorum)
  for (const name of others) ctx.send(name, { kind: 'collect', key: k, term })
  ctx.announce?.({
    line: 'take.collect',
    value: `term ${term}`,
    says: say`Replica ${nodeSegment(ctx.self)} ${changeSegment(`starts the failover`)} to become the leader of term ${term}`,
    ...(others.length > 0 ? { sends: say`asks ${replicaNames(others)} for the latest value` } : {}),
    milestone: milestones.startFailover(self),
  })
  return isReady(n, order, k, quorum, ctx)
}

/**
 * Resends failover messages that may have been lost, for example in a partition, so that the term eventually gets a
 * leader.
 */
function askOn(order: KeyOrder, k: string, quorum: Quorum, ctx: ReplicaContext): void {
  const others = followersOf(k, ctx.self as Name, quorum)
  const [found] = order.entries
  if (found !== undefined) {
    const behind = others.filter((name) => !found.acks.includes(name))
    forward(order, found, k, behind, ctx)
    return
  }
  const silent = others.filter((name) => order.heard?.includes(name) !== true)
  for (const name of silent) ctx.send(name, { kind: 'collect', key: k, term: order.term })
  ctx.explain?.({
    line: 'take.collect',
    value: `term ${order.term}`,
    sends: say`asks ${replicaNames(silent)} for the latest value again`,
  })
}

/** Sends the new leader this replica's newest value, including unacknowledged puts, and adopts the new term. */
export function collect(
  n: ReplicaState,
  { key: k, term }: Extract<QuorumMessage, { kind: 'collect' }>,
  from: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
): void {
  const order = orderOf(n, k, ctx.self as Name, quorum)
  if (term < order.term) {
    ctx.send(from, { kind: 'deposed', key: k, term: order.term })
    ctx.explain?.({
      line: 'follow.if',
      says: say`Replica ${nodeSegment(ctx.self)} rejects the request from ${nodeSegment(from)}, because term ${term} is over`,
      sends: say`replies that the current term is ${order.term}`,
    })
    return
  }
  const copy = newest([n.copies[k], ...order.entries.map((entry) => entry.copy)])
  adoptTerm(order, k, term, ctx.self as Name, quorum)
  ctx.send(from, { kind: 'collected', key: k, term, copy })
  ctx.explain?.({
    line: 'take.collect',
    value: valueText(copy),
    says: say`Replica ${nodeSegment(ctx.self)} accepts ${nodeSegment(from)} as the leader of term ${term}`,
    sends: say`replies with its latest value, ${callSegment(valueText(copy))}`,
  })
}

/**
 * Handles another replica's value during a failover. Returns the key's leader state if this replica is now ready to
 * lead.
 */
export function collected(
  n: ReplicaState,
  { key: k, term, copy }: Extract<QuorumMessage, { kind: 'collected' }>,
  from: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
): KeyOrder | undefined {
  const order = orderOf(n, k, ctx.self as Name, quorum)
  if (order.heard === null || term !== order.term || order.heard.includes(from)) {
    ctx.explain?.({
      says: say`Replica ${nodeSegment(ctx.self)} ignores the value from ${nodeSegment(from)}, because the failover no longer needs that value`,
    })
    return undefined
  }
  order.heard.push(from)
  const best = newest([n.copies[k], copy])
  if (best !== null) n.copies[k] = best
  ctx.explain?.({
    line: 'take.adopt',
    value: `${order.heard.length + 1} of ${counted(enough(quorum), 'replica')}`,
    says: say`Replica ${nodeSegment(ctx.self)} receives the value ${valueText(copy)} from ${nodeSegment(from)} and keeps the newest, ${valueText(best)}`,
  })
  return isReady(n, order, k, quorum, ctx) ? order : undefined
}

/**
 * Returns whether the new leader has enough values to start leading. If `ackAfter` is above 0, it first replicates the
 * newest value to that many followers and returns false.
 */
function isReady(n: ReplicaState, order: KeyOrder, k: string, quorum: Quorum, ctx: ReplicaContext): boolean {
  if (order.heard === null || order.heard.length + 1 < enough(quorum) || order.entries.length > 0) return false
  const found: Copy | null = newest([n.copies[k]])
  if (found === null || quorum.ackAfter === 0) return true
  const self = ctx.self as Name
  const entry: Entry = {
    operation: null,
    client: self,
    copy: found,
    acks: [self],
    forwarded: false,
    answered: false,
  }
  forward(order, entry, k, followersOf(k, self, quorum), ctx)
  order.entries.push(entry)
  return false
}
