import {
  callSegment,
  changeSegment,
  errorSegment,
  type HandlerContext,
  nodeSegment,
  say,
} from '../../engine/kernel/role.ts'
import { needsNoHint, waitToLeaveHints } from './leftHints.ts'
import type {
  Asked,
  ClientState,
  Name,
  PutResult,
  PutState,
  QuorumCommand,
  QuorumMessage,
  QuorumTimer,
  StandIn,
} from './messages.ts'
import { milestones } from './milestones.ts'
import { noteReturn } from './operations.ts'
import type { Quorum } from './quorum.ts'
import { silenceText, silentHomes, standInsFor, waitForHomes } from './standIns.ts'
import { type Copy, clockText, duplicate, type Version } from './versions.ts'
import { counted, leftBehind, progress, replicaNames, theClient } from './words.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>

const words = ({ key, value }: Pick<PutState, 'key' | 'value'>) => callSegment(`put(${key}, ${value})`)

/** `client.put(k, v)`, CS162 slides 3 and 4: sends the write to all N replicas of the key. */
export function put(
  client: ClientState,
  command: Extract<QuorumCommand, { do: 'put' }>,
  quorum: Quorum,
  ctx: ClientContext,
): void {
  const { key, value } = command
  const { w, acks, timeout_us } = quorum
  const replicas = quorum.replicasOf(key)
  const version = nextVersion(client, command, quorum, ctx.self as Name)
  const copy: Copy = { value, version }
  const asked: Asked = {
    do: 'put',
    key,
    value,
    version: duplicate(copy).version,
    replicas: [...replicas],
    need: w,
  }
  const id = ctx.begin(asked)
  for (const replica of replicas) ctx.send(replica, { kind: 'write', operation: id, key, copy })
  const op: PutState = {
    do: 'put',
    id,
    key,
    value,
    version: duplicate(copy).version,
    replicas: [...replicas],
    need: acks,
    status: 'pending',
    acks: [],
    refused: [],
    standIns: [],
    timer: ctx.setTimer({ operation: id }, timeout_us, 'foreground'),
    standInTimer: null,
  }
  waitForHomes(op, quorum, ctx)
  waitToLeaveHints(op, quorum, ctx)
  client.operations.push(op)
  const clock = version.clock === undefined ? '' : ` with vector clock ${clockText(version.clock)}`
  ctx.announce?.({
    line: 'put.send',
    value: replicas.length <= 3 ? replicas.join(', ') : `${replicas.length} replicas`,
    says: say`${theClient(ctx.self)} calls ${words(command)}${clock}`,
    sends: say`sends the write to ${replicas.length > 3 ? `all ${replicas.length} replicas` : replicaNames(replicas)} and waits for ${counted(acks, version.clock === undefined ? 'acknowledgment' : 'ack')}`,
    milestone: milestones.putSent(op.value),
  })
}

/**
 * Returns the version of a new put. With vector clocks, it supersedes only the versions of the key that the client has
 * seen (Dynamo 2007, section 4.4).
 */
function nextVersion(
  client: ClientState,
  { key, now_us }: Extract<QuorumCommand, { do: 'put' }>,
  { versions }: Quorum,
  self: Name,
): Version {
  client.puts++
  const version = { timestamp_us: now_us + client.skew_us, writer: self, seq: client.puts }
  if (versions === 'timestamp') return version
  const context = client.contexts[key] ?? {}
  const clock = { ...context, [self]: (context[self] ?? 0) + 1 }
  client.contexts[key] = { ...clock }
  return { ...version, clock }
}

/** Handles an ack: the replica has stored the value or has a newer one. The put returns at the W-th ack. */
export function acked(client: ClientState, op: PutState, from: Name, hasNewer: boolean, ctx: ClientContext): void {
  if (op.acks.includes(from)) {
    ctx.explain?.({
      line: 'put.wait',
      says: say`${theClient(ctx.self)} ignores a duplicate acknowledgment from replica ${nodeSegment(from)}`,
    })
    return
  }
  op.acks.push(from)
  needsNoHint(op, ctx)
  if (hasNewer) op.newerAt = [...(op.newerAt ?? []), from]
  // If the write was duplicated, the replica may have refused the first copy.
  if (op.refused.includes(from)) op.refused = op.refused.filter((name) => name !== from)
  if (op.status !== 'pending') return lateAck(op, from, hasNewer, ctx)
  const done = op.acks.length >= op.need
  const have = progress(op.acks.length, op.need, 'ack')
  ctx.explain?.({ line: 'put.wait', value: have, outcome: done })
  if (!done) {
    ctx.explain?.({
      says: say`${theClient(ctx.self)} learns that replica ${nodeSegment(from)} ${hasNewer ? 'has a newer version' : 'stored the value'}. It has ${changeSegment(have)} for ${words(op)} and keeps waiting`,
    })
    return
  }
  finish(client, op, 'ok', ctx)
  ctx.announce?.({
    line: 'put.ok',
    says: say`${theClient(ctx.self)} has ${have}, from ${replicaNames(op.acks)}. The write quorum is complete, so ${words(op)} ${changeSegment('returns ok')}`,
    milestone: milestones.putOk(op.value, op.need),
  })
}

/**
 * Handles a replica's refusal to store the value. After more than N − W refusals, W acks are impossible and the put
 * fails. In a sloppy quorum, a fallback node takes the write instead, as long as one is left.
 */
export function refused(client: ClientState, op: PutState, from: Name, quorum: Quorum, ctx: ClientContext): void {
  const heard = op.refused.includes(from) || op.acks.includes(from)
  if (!heard) op.refused.push(from)
  if (heard || op.status !== 'pending') {
    ctx.explain?.({
      line: 'put.wait',
      says: say`${theClient(ctx.self)} ignores the refusal from replica ${nodeSegment(from)}, because ${words(op)} ${heard ? 'has already counted a reply from it' : 'has already returned'}`,
    })
    return
  }
  const isSloppy = quorum.sloppy
  const able = op.replicas.length + (isSloppy ? quorum.fallbacksOf(op.key).length : 0)
  const fails = op.refused.length > able - op.need
  ctx.explain?.({
    line: 'put.failed',
    value: `${op.refused.length} > ${able} − ${op.need}`,
    outcome: fails,
  })
  if (isSloppy && !fails) {
    const home = op.standIns.find((one) => one.node === from)?.home ?? from
    const found = standInsFor(op, [home], quorum)
    if (found.length > 0) {
      ctx.explain?.({ says: say`${theClient(ctx.self)} learns that node ${nodeSegment(from)} refused the write` })
      return askStandIns(op, found, quorum, ctx)
    }
  }
  if (!fails) {
    ctx.explain?.({
      line: 'put.wait',
      value: progress(op.acks.length, op.need, 'ack'),
      says: say`${theClient(ctx.self)} learns that ${nodeSegment(from)} refused the write. It keeps waiting, because ${counted(able - op.refused.length, isSloppy ? 'other node' : 'other replica')} can still form a write quorum`,
    })
    return
  }
  finish(client, op, 'failed', ctx)
  ctx.announce?.({
    says: say`${theClient(ctx.self)} can no longer get ${counted(op.need, 'acknowledgment')}, so ${words(op)} ${errorSegment('fails')}${leftBehind(storedAt(op))}`,
    milestone: milestones.putFailed(op.value),
  })
}

/**
 * Sends the write, with a hint, to fallback nodes in place of the replicas that have not responded (Dynamo 2007,
 * section 4.6).
 */
export function putNeedsStandIns(op: PutState, quorum: Quorum, ctx: ClientContext): void {
  op.standInTimer = null
  const found = standInsFor(op, silentHomes(op, op.acks), quorum)
  if (found.length === 0) return
  // If a replica refused the write, the unresponsive node is its fallback node.
  const silent = found.map(({ home }) =>
    op.refused.includes(home) ? (op.standIns.findLast((one) => one.home === home)?.node ?? home) : home,
  )
  ctx.explain?.({ says: silenceText(ctx.self as Name, silent) })
  askStandIns(op, found, quorum, ctx)
}

function askStandIns(op: PutState, found: readonly StandIn[], quorum: Quorum, ctx: ClientContext): void {
  op.standIns.push(...found)
  const { id: operation, key, value, version } = op
  for (const { home, node: standIn } of found)
    ctx.send(standIn, { kind: 'write', operation, key, copy: duplicate({ value, version }), home })
  // Restart the timer, so that the fallback nodes get as much time as the replicas had.
  if (op.standInTimer !== null) ctx.cancelTimer(op.standInTimer)
  waitForHomes(op, quorum, ctx)
  ctx.announce?.({
    line: 'put.standIn',
    value: found.map(({ home, node: name }) => `${name} for ${home}`).join(', '),
    sends: say`sends the write to ${replicaNames(found.map((one) => one.node))} as a fallback, with a hint (sloppy quorum)`,
    milestone: milestones.putSloppy(),
  })
}

/** Handles a put's timeout. The client cannot know whether the value was stored. */
export function putTimedOut(client: ClientState, op: PutState, { unreachable }: Quorum, ctx: ClientContext): void {
  const have = progress(op.acks.length, op.need, 'ack')
  if (unreachable === 'answerLocal' && op.acks.length > 0) {
    finish(client, op, 'ok', ctx)
    ctx.announce?.({
      line: 'put.local',
      value: have,
      says: say`${theClient(ctx.self)} reaches only ${replicaNames(op.acks)}. To stay available, ${words(op)} ${changeSegment('returns ok')} with only ${have}`,
      milestone: milestones.putOkBelowQuorum(op.value, op.acks.length, op.need),
    })
    return
  }
  finish(client, op, 'unavailable', ctx)
  ctx.announce?.({
    line: 'put.timeout',
    value: have,
    says: say`${theClient(ctx.self)} times out with only ${have}, so ${words(op)} ${errorSegment('is unavailable')}${leftBehind(storedAt(op))}`,
    milestone: milestones.putUnavailable(op.value),
  })
}

/** Returns the nodes that the client knows to store the value. */
const storedAt = ({ acks, newerAt = [] }: PutState) => acks.filter((name) => !newerAt.includes(name))

function lateAck(op: PutState, from: Name, hasNewer: boolean, ctx: ClientContext): void {
  const outcome = op.status === 'ok' ? 'has already completed' : 'has already reported the failure of'
  ctx.explain?.({
    line: 'put.wait',
    value: 'late ack',
    says: say`${theClient(ctx.self)} ${outcome} ${words(op)}, so the late acknowledgment from ${hasNewer ? say`${nodeSegment(from)}, which keeps a newer version,` : say`replica ${nodeSegment(from)}`} changes nothing`,
  })
}

function finish(client: ClientState, op: PutState, status: PutResult['status'], ctx: ClientContext): void {
  op.status = status
  noteReturn(client, op.id)
  ctx.cancelTimer(op.timer)
  if (op.standInTimer !== null) ctx.cancelTimer(op.standInTimer)
  op.standInTimer = null
  const result: PutResult = { status, acks: [...op.acks] }
  ctx.reply(op.id, result)
}
