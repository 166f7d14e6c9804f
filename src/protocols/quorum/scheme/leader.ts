import {
  changedValueInSentence,
  keyInSentence,
  messageInSentence,
  nodeInSentence,
  say,
} from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import {
  formatReplicaValue,
  type QuorumContext,
  type QuorumMessage,
  type QuorumNodeName,
  type QuorumReplicaState,
  type QuorumRole,
} from '../messages.ts'
import { quorumMilestones } from '../milestones.ts'
import { clientInSentence } from '../narrationText.ts'
import { failWriteIfSetToRefuse, refuseNextWrites, wipeReplicaDisk } from '../replica.ts'
import type { QuorumSettings } from '../settings.ts'
import { cloneReplicaValue, hasNewerVersion, mergeNewestVersions, type ReplicaValue } from '../versions.ts'
import { handleLatestValueReply, handleLatestValueRequest, startLeaderFailover } from './failover.ts'
import { adoptLeaderTerm, forwardToFollowers, getFollowersForKey, getLeaderStateForKey } from './leaderState.ts'
import type { ClientRequestToLeader, PerKeyLeaderState, PutAwaitingReplication } from './messages.ts'

/**
 * Returns the replica role for leader-based replication (primary copy). The leader orders the puts of a key and
 * forwards them to the other replicas, its followers. It acknowledges a put once `ackAfter` followers have stored it.
 *
 * If `ackAfter` is 0, the leader acknowledges first, so its crash can lose an acknowledged put.
 */
export function createLeaderBasedReplicaRole(quorum: QuorumSettings): QuorumRole<QuorumReplicaState> {
  return {
    onCommand(n, command, ctx) {
      if (command.do === 'refuse') refuseNextWrites(n, command.count, ctx)
      else if (command.do === 'wipe') wipeReplicaDisk(n, ctx)
    },

    onMessage(n, message, from, ctx) {
      const sender = from as QuorumNodeName
      if (message.kind === 'request') handleRequest(n, message, sender, quorum, ctx)
      else if (message.kind === 'forward') handleForward(n, message, sender, quorum, ctx)
      else if (message.kind === 'stored') handleStored(n, message, sender, quorum, ctx)
      else if (message.kind === 'collect') handleLatestValueRequest(n, message, sender, quorum, ctx)
      else if (message.kind === 'collected') {
        const order = handleLatestValueReply(n, message, sender, quorum, ctx)
        if (order !== undefined) becomeLeader(n, order, quorum, ctx)
      } else if (message.kind === 'deposed') stepDown(n, message.key, message.term, sender, quorum, ctx)
    },

    onTimer(n, timer, ctx) {
      if (timer.do === 'forward') forwardAll(n, timer.key, quorum, ctx)
    },

    onRecover(n, ctx) {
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
  message: ClientRequestToLeader,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { operation, key: k, term } = message
  const order = getLeaderStateForKey(n, k, ctx.self as QuorumNodeName, quorum)
  const isStaleTerm = term < order.term
  ctx.explain?.({ line: 'lead.if', value: `${term} < ${order.term}`, outcome: isStaleTerm })
  if (isStaleTerm) {
    ctx.send(from, { kind: 'deposed', operation, key: k, term: order.term })
    ctx.explain?.({
      says: say`Replica ${nodeInSentence(ctx.self)} rejects the request, because term ${term} is over`,
      sends: say`tells ${clientInSentence(from)} that the current term is ${order.term}`,
    })
    return
  }
  if (term > order.term || !order.leads) {
    if (startLeaderFailover(n, order, message, from, quorum, ctx)) becomeLeader(n, order, quorum, ctx)
    return
  }
  serveRequest(n, order, message, from, quorum, ctx)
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
    ctx.explain?.({
      line: 'lead.reply',
      value: formatReplicaValue(copy),
      ...(wasQueued
        ? {}
        : {
            says: say`The leader ${nodeInSentence(ctx.self)} reads the value ${formatReplicaValue(copy)} for ${keyInSentence(k)}`,
          }),
      sends: say`responds to ${clientInSentence(from)} with ${messageInSentence(formatReplicaValue(copy))}`,
    })
    return
  }
  const name = `${put.version.writer} ${put.version.seq}`
  if (order.seen.includes(name)) {
    ctx.explain?.({
      line: 'lead.if',
      says: say`The leader ${nodeInSentence(ctx.self)} ignores a duplicate request to write the value ${put.value}`,
    })
    return
  }
  order.seen.push(name)
  order.index++
  const version = { ...put.version, term: order.term, index: order.index }
  const copy: ReplicaValue = { value: put.value, version }
  if (failWriteIfSetToRefuse(n, k, copy, ctx)) {
    ctx.send(from, { kind: 'refused', operation })
    ctx.explain?.({ sends: say`sends a ${messageInSentence('refusal')} to ${clientInSentence(from)}` })
    return
  }
  const entry: PutAwaitingReplication = {
    operation,
    client: from,
    copy,
    acks: [ctx.self as QuorumNodeName],
    forwarded: false,
    answered: false,
  }
  if (quorum.ackAfter > 0) {
    forwardToFollowers(order, entry, k, getFollowersForKey(k, ctx.self as QuorumNodeName, quorum), ctx)
    order.entries.push(entry)
    ctx.explain?.({
      says: say`The leader ${nodeInSentence(ctx.self)} assigns sequence number ${order.index} to the write of ${keyInSentence(k)} = ${put.value}`,
    })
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
  const old = n.copies[k]
  entry.answered = true
  if (hasNewerVersion(entry.copy, old)) {
    n.copies[k] = cloneReplicaValue(entry.copy)
    ctx.explain?.({
      line: 'lead.apply',
      says: say`The leader ${nodeInSentence(ctx.self)} updates ${keyInSentence(k)} ${changedValueInSentence(`from ${formatReplicaValue(old)} to ${formatReplicaValue(entry.copy)}`)}`,
    })
  } else
    ctx.explain?.({
      line: 'lead.apply',
      says: say`Replica ${nodeInSentence(ctx.self)} now knows that enough followers store the value ${formatReplicaValue(entry.copy)}`,
    })
  const { operation } = entry
  if (operation === null) return
  const copy = cloneReplicaValue(entry.copy)
  ctx.send(entry.client, { kind: 'reply', operation, key: k, term: order.term, copy, acks: [...entry.acks] })
  ctx.announce?.({
    line: 'lead.reply',
    value: 'ok',
    sends: say`replies ${messageInSentence('ok')} to ${clientInSentence(entry.client)}`,
    milestone: quorumMilestones.ackPut(ctx.self),
  })
}

/** Forwards the puts that the leader has already acknowledged to the followers. */
function forwardAll(n: QuorumReplicaState, k: string, quorum: QuorumSettings, ctx: QuorumContext): void {
  const order = n.orders[k]
  if (order === undefined) return
  const followers = getFollowersForKey(k, ctx.self as QuorumNodeName, quorum)
  ctx.explain?.({
    says: say`Replica ${nodeInSentence(ctx.self)} starts to replicate the writes that it acknowledged as the leader`,
  })
  for (const entry of order.entries.filter((entry) => !entry.forwarded))
    forwardToFollowers(order, entry, k, followers, ctx)
}

/** `follower.forward(k, v, t, i)`: stores a put from the leader of the current term or a later term. */
function handleForward(
  n: QuorumReplicaState,
  { operation, key: k, term, copy }: Extract<QuorumMessage, { kind: 'forward' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const order = getLeaderStateForKey(n, k, ctx.self as QuorumNodeName, quorum)
  const isStaleTerm = term < order.term
  ctx.explain?.({ line: 'follow.if', value: `${term} < ${order.term}`, outcome: isStaleTerm })
  if (isStaleTerm) {
    ctx.send(from, { kind: 'deposed', key: k, term: order.term })
    ctx.explain?.({
      says: say`Replica ${nodeInSentence(ctx.self)} rejects the value ${formatReplicaValue(copy)}, because it comes from the leader of an old term`,
      sends: say`tells ${nodeInSentence(from)} that the current term is ${order.term}`,
    })
    return
  }
  adoptLeaderTerm(order, k, term, ctx.self as QuorumNodeName, quorum)
  if (failWriteIfSetToRefuse(n, k, copy, ctx)) return
  const old = n.copies[k]
  const isNewValue = hasNewerVersion(copy, old)
  if (isNewValue) n.copies[k] = cloneReplicaValue(copy)
  const { writer, seq } = copy.version
  ctx.send(from, { kind: 'stored', operation, key: k, term, writer, seq })
  ctx.explain?.({
    line: 'follow.store',
    value: `${formatReplicaValue(copy)} newer than ${formatReplicaValue(old)}`,
    outcome: isNewValue,
    says: isNewValue
      ? say`Follower ${nodeInSentence(ctx.self)} updates ${keyInSentence(k)} ${changedValueInSentence(`from ${formatReplicaValue(old)} to ${formatReplicaValue(copy)}`)}`
      : say`Follower ${nodeInSentence(ctx.self)} keeps the value ${formatReplicaValue(old)} for ${keyInSentence(k)}, which is already up to date`,
    sends: say`sends an ${messageInSentence('ack')} to the leader ${nodeInSentence(from)}`,
  })
}

/** Handles a follower's acknowledgment of an entry. */
function handleStored(
  n: QuorumReplicaState,
  { key: k, term, writer, seq }: Extract<QuorumMessage, { kind: 'stored' }>,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const order = getLeaderStateForKey(n, k, ctx.self as QuorumNodeName, quorum)
  const entry = order.entries.find(({ copy: { version } }) => version.writer === writer && version.seq === seq)
  if (entry === undefined || term !== order.term || entry.acks.includes(from)) {
    ctx.explain?.({
      says: say`Replica ${nodeInSentence(ctx.self)} ignores a late or duplicate acknowledgment from replica ${nodeInSentence(from)}`,
    })
    return
  }
  entry.acks.push(from)
  const followers = entry.acks.length - 1
  if (!entry.answered) {
    const isEnough = followers >= quorum.ackAfter
    ctx.explain?.({
      line: 'lead.wait',
      value: `${followers} of ${formatCount(quorum.ackAfter, 'follower')}`,
      outcome: isEnough,
    })
    if (isEnough) {
      if (entry.operation !== null)
        ctx.explain?.({ says: say`Follower ${nodeInSentence(from)} has confirmed the write` })
      commitEntry(n, order, entry, k, ctx)
      if (entry.operation === null) becomeLeader(n, order, quorum, ctx)
    } else
      ctx.explain?.({
        says: say`The leader ${nodeInSentence(ctx.self)} learns that follower ${nodeInSentence(from)} stored the value ${formatReplicaValue(entry.copy)}. It waits for more followers`,
      })
  } else {
    ctx.explain?.({
      line: 'lead.forward',
      says: say`The leader ${nodeInSentence(ctx.self)} learns that follower ${nodeInSentence(from)} also stored the value ${formatReplicaValue(entry.copy)}. The write is already complete`,
    })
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
  ctx.announce?.({
    line: 'take.lead',
    value: `term ${order.term}`,
    says: say`It ${changedValueInSentence(`becomes the leader of term ${order.term}`)}`,
    milestone: quorumMilestones.becomeLeader(ctx.self),
  })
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
  const order = getLeaderStateForKey(n, k, ctx.self as QuorumNodeName, quorum)
  const isNewTerm = term > order.term
  const wasLeader = order.leads && isNewTerm
  adoptLeaderTerm(order, k, term, ctx.self as QuorumNodeName, quorum)
  ctx.announce?.({
    line: 'follow.if',
    value: `term ${order.term}`,
    says: wasLeader
      ? say`Replica ${nodeInSentence(ctx.self)} learns from ${nodeInSentence(from)} that term ${term} has begun with a new leader, so it ${changedValueInSentence('steps down')}`
      : isNewTerm
        ? say`Replica ${nodeInSentence(ctx.self)} learns from ${nodeInSentence(from)} that term ${term} has begun`
        : say`Replica ${nodeInSentence(ctx.self)} ignores the rejection from ${nodeInSentence(from)}, because it already knows that term ${term} has begun`,
    ...(wasLeader ? { milestone: quorumMilestones.stepDown(ctx.self) } : {}),
  })
}
