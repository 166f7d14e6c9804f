import { callSegment, changeSegment, keySegment, nodeSegment, type Role, say } from '../../../engine/kernel/role.ts'
import {
  type Name,
  type QuorumCommand,
  type QuorumMessage,
  type QuorumTimer,
  type ReplicaState,
  valueText,
} from '../messages.ts'
import { milestones } from '../milestones.ts'
import type { Quorum } from '../quorum.ts'
import { refuseNext, refuses, wipe } from '../replica.ts'
import { type Copy, duplicate, isNewer, newest } from '../versions.ts'
import { clientName, counted } from '../words.ts'
import type { Entry, KeyOrder, Request } from './messages.ts'
import { adoptTerm, followersOf, forward, orderOf, type ReplicaContext } from './order.ts'
import { collect, collected, takeOver } from './takeOver.ts'

/**
 * Returns the replica role for leader-based replication (primary copy). The leader orders the puts of a key,
 * acknowledges them and forwards them. `ackAfter` followers must store a put before it is acknowledged. With 0, an
 * acknowledged put is lost if the leader crashes (CS162: "what if the leader replies to the user and then crashes?").
 */
export function leaderReplicaOf(quorum: Quorum): Role<ReplicaState, QuorumMessage, QuorumTimer, QuorumCommand> {
  return {
    onCommand(n, command, ctx) {
      if (command.do === 'refuse') refuseNext(n, command.count, ctx)
      else if (command.do === 'wipe') wipe(n, ctx)
    },

    onMessage(n, message, from, ctx) {
      const sender = from as Name
      if (message.kind === 'request') requested(n, message, sender, quorum, ctx)
      else if (message.kind === 'forward') follow(n, message, sender, quorum, ctx)
      else if (message.kind === 'stored') stored(n, message, sender, quorum, ctx)
      else if (message.kind === 'collect') collect(n, message, sender, quorum, ctx)
      else if (message.kind === 'collected') {
        const order = collected(n, message, sender, quorum, ctx)
        if (order !== undefined) beginToLead(n, order, quorum, ctx)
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

/** `leader.request(k, v, t)`. */
function requested(n: ReplicaState, message: Request, from: Name, quorum: Quorum, ctx: ReplicaContext): void {
  const { operation, key: k, term } = message
  const order = orderOf(n, k, ctx.self as Name, quorum)
  const isOld = term < order.term
  ctx.explain?.({ line: 'lead.if', value: `${term} < ${order.term}`, outcome: isOld })
  if (isOld) {
    ctx.send(from, { kind: 'deposed', operation, key: k, term: order.term })
    ctx.explain?.({
      says: say`Replica ${nodeSegment(ctx.self)} rejects the request, because term ${term} is over`,
      sends: say`tells ${clientName(from)} that the current term is ${order.term}`,
    })
    return
  }
  if (term > order.term || !order.leads) {
    if (takeOver(n, order, message, from, quorum, ctx)) beginToLead(n, order, quorum, ctx)
    return
  }
  serve(n, order, message, from, quorum, ctx)
}

/**
 * Serves a request at an active leader. A get reads the leader's own value, and a put gets the next index in the order.
 */
function serve(
  n: ReplicaState,
  order: KeyOrder,
  { operation, key: k, put }: Request,
  from: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
  wasQueued = false,
): void {
  if (put === undefined) {
    const copy = newest([n.copies[k]])
    ctx.send(from, { kind: 'reply', operation, key: k, term: order.term, copy, acks: [] })
    ctx.explain?.({
      line: 'lead.reply',
      value: valueText(copy),
      ...(wasQueued
        ? {}
        : { says: say`The leader ${nodeSegment(ctx.self)} reads the value ${valueText(copy)} for ${keySegment(k)}` }),
      sends: say`responds to ${clientName(from)} with ${callSegment(valueText(copy))}`,
    })
    return
  }
  const name = `${put.version.writer} ${put.version.seq}`
  if (order.seen.includes(name)) {
    ctx.explain?.({
      line: 'lead.if',
      says: say`The leader ${nodeSegment(ctx.self)} ignores a duplicate request to write the value ${put.value}`,
    })
    return
  }
  order.seen.push(name)
  order.index++
  const version = { ...put.version, term: order.term, index: order.index }
  const copy: Copy = { value: put.value, version }
  if (refuses(n, k, copy, ctx)) {
    ctx.send(from, { kind: 'refused', operation })
    ctx.explain?.({ sends: say`sends a ${callSegment('refusal')} to ${clientName(from)}` })
    return
  }
  const entry: Entry = {
    operation,
    client: from,
    copy,
    acks: [ctx.self as Name],
    forwarded: false,
    answered: false,
  }
  if (quorum.ackAfter > 0) {
    forward(order, entry, k, followersOf(k, ctx.self as Name, quorum), ctx)
    order.entries.push(entry)
    ctx.explain?.({
      says: say`The leader ${nodeSegment(ctx.self)} assigns sequence number ${order.index} to the write of ${keySegment(k)} = ${put.value}`,
    })
    return
  }
  answer(n, order, entry, k, ctx)
  if (quorum.n === 1) return
  const isFirst = order.entries.every((one) => one.forwarded)
  order.entries.push(entry)
  if (isFirst) ctx.setTimer({ do: 'forward', key: k }, quorum.forward_us, 'foreground')
}

/** Applies a put at the leader and acknowledges it to the client. */
function answer(n: ReplicaState, order: KeyOrder, entry: Entry, k: string, ctx: ReplicaContext): void {
  const old = n.copies[k]
  entry.answered = true
  if (isNewer(entry.copy, old)) {
    n.copies[k] = duplicate(entry.copy)
    ctx.explain?.({
      line: 'lead.apply',
      says: say`The leader ${nodeSegment(ctx.self)} updates ${keySegment(k)} ${changeSegment(`from ${valueText(old)} to ${valueText(entry.copy)}`)}`,
    })
  } else
    ctx.explain?.({
      line: 'lead.apply',
      says: say`Replica ${nodeSegment(ctx.self)} now knows that enough followers store the value ${valueText(entry.copy)}`,
    })
  const { operation } = entry
  if (operation === null) return
  const copy = duplicate(entry.copy)
  ctx.send(entry.client, { kind: 'reply', operation, key: k, term: order.term, copy, acks: [...entry.acks] })
  ctx.announce?.({
    line: 'lead.reply',
    value: 'ok',
    sends: say`replies ${callSegment('ok')} to ${clientName(entry.client)}`,
    milestone: milestones.ackPut(ctx.self),
  })
}

/** Forwards the puts that the leader has already acknowledged to the followers. */
function forwardAll(n: ReplicaState, k: string, quorum: Quorum, ctx: ReplicaContext): void {
  const order = n.orders[k]
  if (order === undefined) return
  const followers = followersOf(k, ctx.self as Name, quorum)
  ctx.explain?.({
    says: say`Replica ${nodeSegment(ctx.self)} starts to replicate the writes that it acknowledged as the leader`,
  })
  for (const entry of order.entries.filter((one) => !one.forwarded)) forward(order, entry, k, followers, ctx)
}

/** `follower.forward(k, v, t, i)`: stores a put from the leader of the current term or a later term. */
function follow(
  n: ReplicaState,
  { operation, key: k, term, copy }: Extract<QuorumMessage, { kind: 'forward' }>,
  from: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
): void {
  const order = orderOf(n, k, ctx.self as Name, quorum)
  const isOld = term < order.term
  ctx.explain?.({ line: 'follow.if', value: `${term} < ${order.term}`, outcome: isOld })
  if (isOld) {
    ctx.send(from, { kind: 'deposed', key: k, term: order.term })
    ctx.explain?.({
      says: say`Replica ${nodeSegment(ctx.self)} rejects the value ${valueText(copy)}, because it comes from the leader of an old term`,
      sends: say`tells ${nodeSegment(from)} that the current term is ${order.term}`,
    })
    return
  }
  adoptTerm(order, k, term, ctx.self as Name, quorum)
  if (refuses(n, k, copy, ctx)) return
  const old = n.copies[k]
  const isNews = isNewer(copy, old)
  if (isNews) n.copies[k] = duplicate(copy)
  const { writer, seq } = copy.version
  ctx.send(from, { kind: 'stored', operation, key: k, term, writer, seq })
  ctx.explain?.({
    line: 'follow.store',
    value: `${valueText(copy)} newer than ${valueText(old)}`,
    outcome: isNews,
    says: isNews
      ? say`Follower ${nodeSegment(ctx.self)} updates ${keySegment(k)} ${changeSegment(`from ${valueText(old)} to ${valueText(copy)}`)}`
      : say`Follower ${nodeSegment(ctx.self)} keeps the value ${valueText(old)} for ${keySegment(k)}, which is already up to date`,
    sends: say`sends an ${callSegment('ack')} to the leader ${nodeSegment(from)}`,
  })
}

/** Handles a follower's acknowledgment of an entry. */
function stored(
  n: ReplicaState,
  { key: k, term, writer, seq }: Extract<QuorumMessage, { kind: 'stored' }>,
  from: Name,
  quorum: Quorum,
  ctx: ReplicaContext,
): void {
  const order = orderOf(n, k, ctx.self as Name, quorum)
  const entry = order.entries.find(({ copy: { version } }) => version.writer === writer && version.seq === seq)
  if (entry === undefined || term !== order.term || entry.acks.includes(from)) {
    ctx.explain?.({
      says: say`Replica ${nodeSegment(ctx.self)} ignores a late or duplicate acknowledgment from replica ${nodeSegment(from)}`,
    })
    return
  }
  entry.acks.push(from)
  const followers = entry.acks.length - 1
  if (!entry.answered) {
    const isEnough = followers >= quorum.ackAfter
    ctx.explain?.({
      line: 'lead.wait',
      value: `${followers} of ${counted(quorum.ackAfter, 'follower')}`,
      outcome: isEnough,
    })
    if (isEnough) {
      if (entry.operation !== null) ctx.explain?.({ says: say`Follower ${nodeSegment(from)} has confirmed the write` })
      answer(n, order, entry, k, ctx)
      if (entry.operation === null) beginToLead(n, order, quorum, ctx)
    } else
      ctx.explain?.({
        says: say`The leader ${nodeSegment(ctx.self)} learns that follower ${nodeSegment(from)} stored the value ${valueText(entry.copy)}. It waits for more followers`,
      })
  } else {
    ctx.explain?.({
      line: 'lead.forward',
      says: say`The leader ${nodeSegment(ctx.self)} learns that follower ${nodeSegment(from)} also stored the value ${valueText(entry.copy)}. The write is already complete`,
    })
  }
  if (entry.acks.length === quorum.n) order.entries = order.entries.filter((one) => one !== entry)
}

/** Completes the failover and serves the requests that were queued during it. */
function beginToLead(n: ReplicaState, order: KeyOrder, quorum: Quorum, ctx: ReplicaContext): void {
  order.leads = true
  order.heard = null
  const { waiting } = order
  order.waiting = []
  ctx.announce?.({
    line: 'take.lead',
    value: `term ${order.term}`,
    says: say`It ${changeSegment(`becomes the leader of term ${order.term}`)}`,
    milestone: milestones.becomeLeader(ctx.self),
  })
  for (const { from, request } of waiting) serve(n, order, request, from, quorum, ctx, true)
}

/** Handles the news that a later term has begun. The old leader will never acknowledge its pending puts. */
function stepDown(n: ReplicaState, k: string, term: number, from: Name, quorum: Quorum, ctx: ReplicaContext): void {
  const order = orderOf(n, k, ctx.self as Name, quorum)
  const isNewTerm = term > order.term
  const led = order.leads && isNewTerm
  adoptTerm(order, k, term, ctx.self as Name, quorum)
  ctx.announce?.({
    line: 'follow.if',
    value: `term ${order.term}`,
    says: led
      ? say`Replica ${nodeSegment(ctx.self)} learns from ${nodeSegment(from)} that term ${term} has begun with a new leader, so it ${changeSegment('steps down')}`
      : isNewTerm
        ? say`Replica ${nodeSegment(ctx.self)} learns from ${nodeSegment(from)} that term ${term} has begun`
        : say`Replica ${nodeSegment(ctx.self)} ignores the rejection from ${nodeSegment(from)}, because it already knows that term ${term} has begun`,
    ...(led ? { milestone: milestones.stepDown(ctx.self) } : {}),
  })
}
