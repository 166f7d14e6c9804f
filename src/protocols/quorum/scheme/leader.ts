import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { QuorumContext, QuorumRole } from '../facts.ts'
import type { QuorumMessage, QuorumNodeName, QuorumReplicaState } from '../messages.ts'
import { failWriteIfSetToRefuse, refuseNextWrites, sendWriteRefusal, wipeReplicaDisk } from '../replica.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue, hasNewerVersion, mergeNewestVersions, type ReplicaValue } from '../versions.ts'
import { handleLatestValueReply, handleLatestValueRequest, startLeaderFailover } from './failover.ts'
import {
  adoptLeaderTerm,
  forwardToFollowers,
  getFollowersForKey,
  getLeaderStateForKey,
  rejectIfTermIsOver,
} from './leaderState.ts'
import type { ClientRequestToLeader, PerKeyLeaderState, PutAwaitingReplication } from './messages.ts'

/**
 * Returns the replica role for leader-based replication (primary copy). The leader orders the puts of a key and
 * forwards them to the other replicas, its followers. It acknowledges a put once `ackAfter` followers have stored it.
 *
 * If `ackAfter` is 0, the leader acknowledges first, so its crash can lose an acknowledged put.
 */
export function createLeaderBasedReplicaRole(quorum: QuorumSettings): QuorumRole<QuorumReplicaState> {
  return {
    onCommand(n, command, ctx: QuorumContext) {
      if (command.do === 'refuse') refuseNextWrites(n, command.count, ctx)
      else if (command.do === 'wipe') wipeReplicaDisk(n, ctx)
    },

    onMessage(n, message, from: QuorumNodeName, ctx: QuorumContext) {
      if (message.kind === 'request') handleRequest(n, message, from, quorum, ctx)
      else if (message.kind === 'forward') handleForward(n, message, from, quorum, ctx)
      else if (message.kind === 'stored') handleStored(n, message, from, quorum, ctx)
      else if (message.kind === 'collect') handleLatestValueRequest(n, message, from, quorum, ctx)
      else if (message.kind === 'collected') {
        const order = handleLatestValueReply(n, message, from, quorum, ctx)
        if (order !== undefined) becomeLeader(n, order, quorum, ctx)
      } else if (message.kind === 'deposed') stepDown(n, message.key, message.term, from, quorum, ctx)
    },

    onTimer(n, timer, ctx: QuorumContext) {
      if (timer.do === 'forward') forwardAll(n, timer.key, quorum, ctx)
    },

    onRecover(n, ctx: QuorumContext) {
      // Forward the puts that were acknowledged but not forwarded before the crash. Replicas that have moved to a newer
      // term reject them.
      for (const [k, order] of Object.entries(n.orders))
        if (order.entries.some((entry) => !entry.forwarded))
          ctx.setTimer({ do: 'forward', key: k }, quorum.forward_us, 'foreground')
    },
  }
}

/**
 * Handles a client's put or get at the replica that the client believes to be the leader (`leader.request` in the
 * pseudocode).
 */
function handleRequest(
  n: QuorumReplicaState,
  message: Extract<QuorumMessage, { kind: 'request' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const order = getLeaderStateForKey(n, message.key, ctx.self, quorum)
  if (rejectIfTermIsOver(order, message, from, ctx)) return
  if (order.leads && message.term === order.term) serveRequest(n, order, message, from, quorum, ctx)
  else if (startLeaderFailover(n, order, message, from, quorum, ctx)) becomeLeader(n, order, quorum, ctx)
}

/**
 * Serves a request at an active leader. A get reads the leader's own value, and a put gets the next index in the order.
 */
function serveRequest(
  n: QuorumReplicaState,
  order: PerKeyLeaderState,
  { operation, key: k, put }: ClientRequestToLeader,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
  wasQueued = false,
): void {
  if (put === undefined) {
    const copy = mergeNewestVersions([n.copies[k]])
    ctx.send(from, { kind: 'reply', operation, key: k, term: order.term, copy, acks: [] })
    ctx.note?.({ kind: 'leaderRead', to: from, key: k, copy, wasQueued })
    return
  }
  const name = `${put.version.writer} ${put.version.seq}`
  if (order.seen.includes(name)) return ctx.note?.({ kind: 'duplicatePutIgnored', value: put.value })
  order.seen.push(name)
  order.index++
  const version = { ...put.version, term: order.term, index: order.index }
  const copy: ReplicaValue = { value: put.value, version }
  if (failWriteIfSetToRefuse(n, k, copy, ctx)) return sendWriteRefusal(from, operation, ctx)
  const waitsForFollowers = quorum.ackAfter > 0
  ctx.note?.({ kind: 'putOrdered', key: k, copy, waitsForFollowers })
  const entry: PutAwaitingReplication = {
    operation,
    client: from,
    copy,
    acks: [ctx.self],
    forwarded: false,
    answered: false,
  }
  if (waitsForFollowers) {
    forwardToFollowers(order, entry, k, getFollowersForKey(k, ctx.self, quorum), ctx)
    order.entries.push(entry)
    return
  }
  commitEntry(n, order, entry, k, ctx)
  if (quorum.n === 1) return
  const isFirst = order.entries.every((entry) => entry.forwarded)
  order.entries.push(entry)
  if (isFirst) ctx.setTimer({ do: 'forward', key: k }, quorum.forward_us, 'foreground')
}

/** Applies a put at the leader and acknowledges it to the client. */
function commitEntry(
  n: QuorumReplicaState,
  order: PerKeyLeaderState,
  entry: PutAwaitingReplication,
  k: string,
  ctx: QuorumContext,
): void {
  const isNewer = hasNewerVersion(entry.copy, n.copies[k])
  ctx.noteDetail?.(copyData({ kind: 'putCommitted', key: k, old: n.copies[k], copy: entry.copy, isNewer }))
  entry.answered = true
  if (isNewer) n.copies[k] = cloneReplicaValue(entry.copy)
  const { operation } = entry
  if (operation === null) return
  const copy = cloneReplicaValue(entry.copy)
  ctx.send(entry.client, { kind: 'reply', operation, key: k, term: order.term, copy, acks: [...entry.acks] })
  ctx.note?.({ kind: 'putAcknowledged', to: entry.client })
}

/** Forwards the puts that the leader has already acknowledged to the followers. */
function forwardAll(n: QuorumReplicaState, k: string, quorum: QuorumSettings, ctx: QuorumContext): void {
  const order = n.orders[k]
  if (order === undefined) return
  const followers = getFollowersForKey(k, ctx.self, quorum)
  ctx.note?.({ kind: 'lateForwardingStarted' })
  for (const entry of order.entries.filter((entry) => !entry.forwarded))
    forwardToFollowers(order, entry, k, followers, ctx)
}

/** `follower.forward(k, v, t, i)`: stores a put from the leader of the current term or a later term. */
function handleForward(
  n: QuorumReplicaState,
  message: Extract<QuorumMessage, { kind: 'forward' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { operation, key: k, term, copy } = message
  const order = getLeaderStateForKey(n, k, ctx.self, quorum)
  if (rejectIfTermIsOver(order, message, from, ctx)) return
  adoptLeaderTerm(order, k, term, ctx.self, quorum)
  if (failWriteIfSetToRefuse(n, k, copy, ctx)) return
  const isNewer = hasNewerVersion(copy, n.copies[k])
  ctx.noteDetail?.({ kind: 'forwardedPutReceived', from, key: k, old: copyData(n.copies[k]), copy, isNewer })
  if (isNewer) n.copies[k] = cloneReplicaValue(copy)
  const { writer, seq } = copy.version
  ctx.send(from, { kind: 'stored', operation, key: k, term, writer, seq })
}

/** Handles a follower's acknowledgment of an entry. */
function handleStored(
  n: QuorumReplicaState,
  { key: k, term, writer, seq }: Extract<QuorumMessage, { kind: 'stored' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const order = getLeaderStateForKey(n, k, ctx.self, quorum)
  const entry = order.entries.find(({ copy: { version } }) => version.writer === writer && version.seq === seq)
  if (entry === undefined || term !== order.term || entry.acks.includes(from))
    return ctx.note?.({ kind: 'followerAckIgnored', from })
  entry.acks.push(from)
  const { ackAfter } = quorum
  ctx.noteDetail?.({ kind: 'followerAckCounted', from, entry: copyData(entry), ackAfter })
  if (!entry.answered && entry.acks.length > ackAfter) {
    commitEntry(n, order, entry, k, ctx)
    if (entry.operation === null) becomeLeader(n, order, quorum, ctx)
  }
  if (entry.acks.length === quorum.n) order.entries = order.entries.filter((candidate) => candidate !== entry)
}

/** Completes the failover and serves the requests that were queued during it. */
function becomeLeader(
  n: QuorumReplicaState,
  order: PerKeyLeaderState,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  order.leads = true
  order.heard = null
  const { waiting } = order
  order.waiting = []
  ctx.note?.({ kind: 'becameLeader', term: order.term })
  for (const { from, request } of waiting) serveRequest(n, order, request, from, quorum, ctx, true)
}

/** Handles the news that a later term has begun. The old leader will never acknowledge its pending puts. */
function stepDown(
  n: QuorumReplicaState,
  k: string,
  term: number,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const order = getLeaderStateForKey(n, k, ctx.self, quorum)
  ctx.note?.({
    kind: 'rejectionReceived',
    from,
    term,
    oldTerm: order.term,
    stepsDown: order.leads && term > order.term,
  })
  adoptLeaderTerm(order, k, term, ctx.self, quorum)
}
