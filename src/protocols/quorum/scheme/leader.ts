import { copyData } from '../../../engine/checker/storage/plainData.ts'
import { withoutItem } from '../../../engine/text/collections.ts'
import type { QuorumContext, QuorumRole } from '../facts.ts'
import type { QuorumMessageOf, QuorumNodeName, QuorumReplicaState } from '../messages.ts'
import { handleStorageFailureCommand, refuseWriteIfFaultInjected, sendWriteRefusal } from '../replica.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue, hasNewerVersion, mergeNewestVersions } from '../versions.ts'
import { mergeValueDuringFailover, sendLatestValueToNewLeader, startLeaderFailover } from './failover.ts'
import type { LeaderBasedReplicaContext } from './leaderState.ts'
import {
  adoptLeaderTerm,
  createUnreplicatedPut,
  forwardToFollowers,
  initialLeaderStateForKey,
  rejectIfTermIsOver,
} from './leaderState.ts'
import type { ClientRequestToLeader, LeaderBasedReplicationMessage, PutAwaitingReplication } from './messages.ts'

/**
 * Returns the replica role for leader-based replication (primary copy). The leader orders the puts of a key and
 * forwards them to the other replicas, its followers. It acknowledges a put once `ackAfter` followers have stored it.
 *
 * If `ackAfter` is 0, the leader acknowledges first, so its crash can lose an acknowledged put.
 */
export function createLeaderBasedReplicaRole(quorum: QuorumSettings): QuorumRole<QuorumReplicaState> {
  return {
    onCommand: handleStorageFailureCommand,

    onMessage(n, message: LeaderBasedReplicationMessage, from: QuorumNodeName, ctx: QuorumContext) {
      const { key } = message
      n.orders[key] ??= initialLeaderStateForKey(key, ctx.self, quorum)
      handleMessage({ n, key, order: n.orders[key], quorum, ctx }, message, from)
    },

    onTimer(n, timer, ctx: QuorumContext) {
      if (timer.do !== 'forward') return
      const { key } = timer
      const order = n.orders[key]
      if (order === undefined) return
      ctx.note?.({ kind: 'lateForwardingStarted' })
      for (const entry of order.entries.filter(({ forwarded }) => !forwarded))
        forwardToFollowers({ n, key, order, quorum, ctx }, entry)
    },

    onRecover(n, ctx) {
      // Forward the puts that were acknowledged but not forwarded before the crash. Replicas that have moved to a newer
      // term reject them.
      for (const [key, order] of Object.entries(n.orders))
        if (order.entries.some((entry) => !entry.forwarded))
          ctx.setTimer({ do: 'forward', key }, quorum.forward_us, 'foreground')
    },
  }
}

function handleMessage(
  step: LeaderBasedReplicaContext,
  message: LeaderBasedReplicationMessage,
  from: QuorumNodeName,
): void {
  const { order, ctx } = step
  const { kind, term } = message
  if (kind === 'stored') handleStored(step, message, from)
  else if (kind === 'collected') {
    if (mergeValueDuringFailover(step, message, from)) becomeLeader(step)
  } else if (kind === 'deposed') {
    // A later term has begun, so an old leader steps down. It will never acknowledge its pending puts.
    ctx.note?.({
      kind: 'rejectionReceived',
      from,
      term,
      oldTerm: order.term,
      stepsDown: order.leads && term > order.term,
    })
    adoptLeaderTerm(step, term)
  } else if (kind === 'reply' || rejectIfTermIsOver(step, message, from)) return
  else if (kind === 'forward') handleForward(step, message, from)
  else if (kind === 'collect') sendLatestValueToNewLeader(step, term, from)
  else if (order.leads && term === order.term) serveRequest(step, message, from)
  else if (startLeaderFailover(step, message, from)) becomeLeader(step)
}

/**
 * `leader.request(k, v, t)`: serves a request at an active leader. A get reads the leader's own value, and a put gets
 * the next index in the leader's order of writes.
 */
function serveRequest(
  step: LeaderBasedReplicaContext,
  { operation, put }: ClientRequestToLeader,
  from: QuorumNodeName,
  wasQueued = false,
): void {
  const { n, order, key, quorum, ctx } = step
  if (put === undefined) {
    const copy = mergeNewestVersions([n.copies[key]])
    ctx.send(from, { kind: 'reply', operation, key, term: order.term, copy, acks: [] })
    return ctx.note?.({ kind: 'leaderRead', to: from, key, copy, wasQueued })
  }

  const name = `${put.version.writer} ${put.version.seq}`
  if (order.seen.includes(name)) return ctx.note?.({ kind: 'duplicatePutIgnored', value: put.value })
  order.seen.push(name)
  order.index++
  const copy = { value: put.value, version: { ...put.version, term: order.term, index: order.index } }
  if (refuseWriteIfFaultInjected(n, key, copy, ctx)) return sendWriteRefusal(from, operation, ctx)

  const waitsForFollowers = quorum.ackAfter > 0
  ctx.note?.({ kind: 'putOrdered', key, copy, waitsForFollowers })
  const entry = createUnreplicatedPut(step, operation, from, copy)
  if (waitsForFollowers) forwardToFollowers(step, entry)
  else {
    commitEntry(step, entry)
    if (quorum.n === 1) return
    // One timer forwards all waiting puts, so only the first of them sets it.
    if (order.entries.every(({ forwarded }) => forwarded))
      ctx.setTimer({ do: 'forward', key }, quorum.forward_us, 'foreground')
  }
  order.entries.push(entry)
}

/** Applies a put at the leader and acknowledges it to the client. */
function commitEntry({ n, order, key, ctx }: LeaderBasedReplicaContext, entry: PutAwaitingReplication): void {
  const isNewer = hasNewerVersion(entry.copy, n.copies[key])
  ctx.noteDetail?.(copyData({ kind: 'putCommitted', key, old: n.copies[key], copy: entry.copy, isNewer }))
  entry.answered = true
  if (isNewer) n.copies[key] = cloneReplicaValue(entry.copy)
  const { operation } = entry
  if (operation === null) return
  const copy = cloneReplicaValue(entry.copy)
  ctx.send(entry.client, { kind: 'reply', operation, key, term: order.term, copy, acks: [...entry.acks] })
  ctx.note?.({ kind: 'putAcknowledged', to: entry.client })
}

/** `follower.forward(k, v, t, i)`: stores a put from the leader of the current term or a later term. */
function handleForward(
  step: LeaderBasedReplicaContext,
  { operation, term, copy }: QuorumMessageOf<'forward'>,
  from: QuorumNodeName,
): void {
  const { n, key, ctx } = step
  adoptLeaderTerm(step, term)
  if (refuseWriteIfFaultInjected(n, key, copy, ctx)) return
  const isNewer = hasNewerVersion(copy, n.copies[key])
  ctx.noteDetail?.({ kind: 'forwardedPutReceived', from, key, old: copyData(n.copies[key]), copy, isNewer })
  if (isNewer) n.copies[key] = cloneReplicaValue(copy)
  const { writer, seq } = copy.version
  ctx.send(from, { kind: 'stored', operation, key, term, writer, seq })
}

/** Counts a follower's acknowledgment of a put, and commits the put once `ackAfter` followers have stored it. */
function handleStored(
  step: LeaderBasedReplicaContext,
  { term, writer, seq }: QuorumMessageOf<'stored'>,
  from: QuorumNodeName,
): void {
  const { order, quorum, ctx } = step
  const entry = order.entries.find(({ copy: { version } }) => version.writer === writer && version.seq === seq)
  if (entry === undefined || term !== order.term || entry.acks.includes(from))
    return ctx.note?.({ kind: 'followerAckIgnored', from })
  entry.acks.push(from)
  const { ackAfter } = quorum
  ctx.noteDetail?.({ kind: 'followerAckCounted', from, entry: copyData(entry), ackAfter })
  if (!entry.answered && entry.acks.length > ackAfter) {
    commitEntry(step, entry)
    if (entry.operation === null) becomeLeader(step)
  }
  if (entry.acks.length === quorum.n) order.entries = withoutItem(order.entries, entry)
}

/** Completes the failover and serves the requests that were queued during it. */
function becomeLeader(step: LeaderBasedReplicaContext): void {
  const { order, ctx } = step
  order.leads = true
  order.heard = null
  const { waiting } = order
  order.waiting = []
  ctx.note?.({ kind: 'becameLeader', term: order.term })
  for (const { from, request } of waiting) serveRequest(step, request, from, true)
}
