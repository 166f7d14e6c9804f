import {
  callSegment,
  changeSegment,
  errorSegment,
  type HandlerContext,
  nodeSegment,
  type Sentence,
  say,
} from '../../engine/kernel/role.ts'
import {
  type Asked,
  type ClientState,
  type GetResult,
  type GetState,
  type Name,
  type QuorumCommand,
  type QuorumMessage,
  type QuorumTimer,
  type Reply,
  valueText,
} from './messages.ts'
import { milestones } from './milestones.ts'
import { noteReturn } from './operations.ts'
import type { Quorum } from './quorum.ts'
import { heldText, type RepairOutcome, repairAcked, repairFirst, repairRefused, repairStale } from './readRepair.ts'
import { silenceText, silentHomes, standInsFor, waitForHomes } from './standIns.ts'
import { type Copy, duplicate, isNewer, isSameCopy, joined, newest, valuesIn, versionsIn } from './versions.ts'
import { counted, progress, replicaNames, theClient } from './words.ts'

type ClientContext = HandlerContext<QuorumMessage, QuorumTimer>

const words = ({ key }: Pick<GetState, 'key'>) => callSegment(`get(${key})`)

/**
 * `client.get(k)` (CS162 slides 3 and 5): sends a read request to all replicas of the key, or at first only to those in
 * `from`.
 */
export function get(
  client: ClientState,
  { key, from }: Extract<QuorumCommand, { do: 'get' }>,
  quorum: Quorum,
  ctx: ClientContext,
): void {
  const { replicasOf, r, answers, timeout_us } = quorum
  const replicas = replicasOf(key)
  const asked = askedFirst(replicas, from, r)
  const description: Asked = {
    do: 'get',
    key,
    replicas: [...replicas],
    need: r,
  }
  const id = ctx.begin(description)
  for (const replica of asked) ctx.send(replica, { kind: 'read', operation: id, key })
  const op: GetState = {
    do: 'get',
    id,
    key,
    replicas: [...replicas],
    need: answers,
    status: 'pending',
    asked,
    answers: [],
    repair: null,
    standIns: [],
    timer: ctx.setTimer({ operation: id }, timeout_us, 'foreground'),
    standInTimer: null,
  }
  waitForHomes(op, quorum, ctx)
  client.operations.push(op)
  ctx.announce?.({
    line: 'get.send',
    value: asked.length <= 4 ? asked.join(', ') : `${asked.length} replicas`,
    says: say`${theClient(ctx.self)} calls ${callSegment(`get(${key})`)}`,
    sends: say`sends a read request to ${replicaNames(asked)} and waits for ${counted(answers, 'response')}`,
    milestone: from.length === 0 ? milestones.getSent(ctx.self) : milestones.getSentTo(...asked),
  })
}

/**
 * Returns all replicas, or the replicas that the user named. If the user named fewer than R, adds others in placement
 * order.
 */
function askedFirst(replicas: readonly Name[], from: readonly Name[], need: number): Name[] {
  if (from.length === 0) return [...replicas]
  const others = replicas.filter((name) => !from.includes(name))
  return [...from, ...others.slice(0, Math.max(0, need - from.length))]
}

/** Handles a replica's response. At the R-th response, the get picks the newest version among the responses. */
export function answered(
  client: ClientState,
  op: GetState,
  from: Name,
  copy: Copy | null,
  quorum: Quorum,
  ctx: ClientContext,
): void {
  if (op.answers.some((reply) => reply.from === from)) {
    ctx.explain?.({
      line: 'get.wait',
      says: say`${theClient(ctx.self)} ignores a duplicate response from replica ${nodeSegment(from)}`,
    })
    return
  }
  op.answers.push({ from, copy: copy && duplicate(copy) })
  if (op.status !== 'pending' || op.repair !== null) return late(op, from, copy, quorum, ctx)
  const have = progress(op.answers.length, op.need, 'response')
  const done = op.answers.length >= op.need
  ctx.explain?.({ line: 'get.wait', value: have, outcome: done })
  if (!done) {
    ctx.explain?.({
      says: say`${theClient(ctx.self)} receives the value ${valueText(copy)} from replica ${nodeSegment(from)}. It has ${changeSegment(have)} for ${words(op)} and keeps waiting`,
    })
    return
  }
  const best = found(op, quorum)
  if (repairsFirst(op, best, quorum, ctx)) return
  returns(client, op, best, quorum, ctx)
}

/**
 * Returns the newest value among the responses. Returns the first response instead if writes are unordered or the user
 * changed that line.
 */
function found({ answers }: Pick<GetState, 'answers'>, { scheme, code }: Quorum): Copy | null {
  const copies = answers.map((reply) => reply.copy)
  const takesFirst = scheme === 'everyone' || code.formOf('get.return') === 'first'
  return newest(takesFirst ? copies.slice(0, 1) : copies)
}

function late(op: GetState, from: Name, copy: Copy | null, quorum: Quorum, ctx: ClientContext): void {
  const { read, code } = quorum
  ctx.explain?.({
    line: 'get.wait',
    value: 'late response',
    says: say`${theClient(ctx.self)} ${lateResponseText(op, from, copy, quorum)}`,
  })
  if (read === 'asyncRepair' && op.status === 'ok' && code.has('get.repair')) repairStale(op, ctx)
}

/** States the outcome of the read, because a late response is often the last step of a run. */
function lateResponseText(op: GetState, from: Name, copy: Copy | null, quorum: Quorum): Sentence {
  // With `answerLocal`, the read may have returned with fewer than R responses.
  if (op.status !== 'ok' || quorum.unreachable === 'answerLocal')
    return say`receives the value ${valueText(copy)} from replica ${nodeSegment(from)} too late to change the result of ${words(op)}`
  const result = found({ answers: op.answers.slice(0, op.need) }, quorum)
  return copy !== null && quorum.scheme === 'quorum' && isNewer(copy, result)
    ? say`has already returned ${errorSegment(`the outdated value ${valueText(result)}`)}, because the newer value ${valueText(copy)} from ${nodeSegment(from)} came too late for its read quorum`
    : say`has already returned the value ${valueText(result)} for ${words(op)}, so the late response from replica ${nodeSegment(from)} does not change the result`
}

/**
 * Starts a blocking read repair or a write-back if the read mode requires one. Returns whether the get must wait for
 * acks before it returns.
 */
function repairsFirst(op: GetState, best: Copy | null, quorum: Quorum, ctx: ClientContext): boolean {
  const { read, w, timeout_us, code } = quorum
  if (best === null || !code.has('get.repair') || (read !== 'blockingRepair' && read !== 'writeBack')) return false
  const have = progress(op.answers.length, op.need, 'response')
  if (read === 'blockingRepair') {
    const differs = op.answers.some((reply) => !isSameCopy(reply.copy, best))
    ctx.explain?.({ line: 'get.differ', value: different(op.answers).join(' ≠ '), outcome: differs })
    if (!differs) return false
  }
  ctx.explain?.({
    says: say`${theClient(ctx.self)} has ${have}, and ${changeSegment(`the newest value is ${valueText(best)}`)}`,
  })
  ctx.cancelTimer(op.timer)
  endStandIns(op, ctx)
  op.timer = ctx.setTimer({ operation: op.id }, timeout_us, 'foreground')
  const { acks, need } = repairFirst(op, best, w, read === 'writeBack', ctx)
  // If W is small, the replicas that responded with the newest version may already form a write quorum.
  return acks.length < need && code.has('get.acks')
}

/** Completes the get with the newest version, or with all concurrent versions when vector clocks are used. */
function returns(
  client: ClientState,
  op: GetState,
  best: Copy | null,
  { read, scheme, code }: Quorum,
  ctx: ClientContext,
): void {
  const have = progress(Math.min(op.answers.length, op.need), op.need, 'response')
  finish(client, op, 'ok', best, ctx)
  const isMany = versionsIn(best).length > 1
  const which = isMany
    ? ', which are concurrent versions'
    : differ(op.answers)
      ? scheme === 'everyone' || code.formOf('get.return') === 'first'
        ? ', the first value to arrive'
        : ', the newest value'
      : ''
  ctx.announce?.({
    line: 'get.return',
    value: valueText(best),
    says: say`${theClient(ctx.self)} has ${have}${heard(op.answers)}, so ${words(op)} ${changeSegment(`returns ${valueText(best)}`)}${which}`,
    milestone: milestones.getOk(...valuesIn(best)),
  })
  if (read === 'asyncRepair' && code.has('get.repair')) repairStale(op, ctx)
}

/**
 * Handles an ack for a get's repair: the replica has stored the value or has a newer one. The get returns after W acks.
 */
export function getAcked(client: ClientState, op: GetState, from: Name, hasNewer: boolean, ctx: ClientContext): void {
  afterRepair(client, op, repairAcked(op, from, hasNewer, ctx), ctx)
}

/** Handles a replica's refusal to store a get's repair. */
export function getRefused(client: ClientState, op: GetState, from: Name, ctx: ClientContext): void {
  afterRepair(client, op, repairRefused(op, from, ctx), ctx)
}

function afterRepair(client: ClientState, op: GetState, outcome: RepairOutcome, ctx: ClientContext): void {
  const { repair } = op
  if (outcome === 'waits' || repair === null) return
  if (outcome === 'failed') {
    finish(client, op, 'failed', null, ctx)
    ctx.announce?.({
      line: 'get.acks',
      says: say`${theClient(ctx.self)} can no longer store the value ${valueText(repair.copy)} on ${counted(repair.need, 'replica')}, because too many refused it, so ${words(op)} ${errorSegment('fails')}`,
      milestone: milestones.getFailed(op.key),
    })
    return
  }
  finish(client, op, 'ok', repair.copy, ctx)
  ctx.announce?.({
    line: 'get.return',
    value: valueText(repair.copy),
    says: say`${theClient(ctx.self)} now knows that ${replicaNames(repair.acks)} ${repair.acks.length === 1 ? 'has' : 'have'} ${heldText(repair)}. That is a write quorum, so ${words(op)} ${changeSegment(`returns ${valueText(repair.copy)}`)}`,
    milestone: milestones.getOk(...valuesIn(repair.copy)),
  })
}

const different = (answers: readonly Reply[]) => [...new Set(answers.map(({ copy }) => valueText(copy)))]
const differ = (answers: readonly Reply[]) => different(answers).length > 1

/**
 * Formats the values in the responses as " (V14 and NIL)". Returns an empty string unless there are two or three
 * distinct values.
 */
function heard(answers: readonly Reply[]): string {
  const values = different(answers)
  const last = values.at(-1)
  if (answers.length === 1 || values.length > 3) return ''
  return values.length === 1 ? '' : ` (${values.slice(0, -1).join(', ')} and ${last})`
}

/**
 * Sends the read request to fallback nodes in place of the replicas that have not responded (sloppy quorum, Dynamo
 * 2007, section 4.6).
 */
export function getNeedsStandIns(op: GetState, quorum: Quorum, ctx: ClientContext): void {
  const heard = op.answers.map(({ from }) => from)
  const found = standInsFor(op, silentHomes(op, heard), quorum)
  op.standIns.push(...found)
  op.asked = [...op.asked, ...found.map((one) => one.node)]
  for (const one of found) ctx.send(one.node, { kind: 'read', operation: op.id, key: op.key })
  op.standInTimer = null
  if (found.length === 0) return
  waitForHomes(op, quorum, ctx)
  ctx.announce?.({
    line: 'get.standIn',
    value: found.map(({ home, node: name }) => `${name} for ${home}`).join(', '),
    says: silenceText(
      ctx.self as Name,
      found.map(({ home }) => home),
    ),
    sends: say`asks ${replicaNames(found.map((one) => one.node))} instead (sloppy quorum)`,
    milestone: milestones.getSloppy(),
  })
}

/**
 * Handles a get that has too few responses at its timeout. The client retries once with the replicas that it has not
 * asked yet, and then stops waiting.
 */
export function getTimedOut(client: ClientState, op: GetState, quorum: Quorum, ctx: ClientContext): void {
  if (op.repair !== null) return repairTimedOut(client, op, ctx)
  const { timeout_us, unreachable } = quorum
  const have = progress(op.answers.length, op.need, 'response')
  const others = op.replicas.filter((name) => !op.asked.includes(name))
  if (others.length > 0) {
    op.asked = [...op.asked, ...others]
    for (const replica of others) ctx.send(replica, { kind: 'read', operation: op.id, key: op.key })
    op.timer = ctx.setTimer({ operation: op.id }, timeout_us, 'foreground')
    ctx.announce?.({
      line: 'get.timeout',
      value: have,
      says: say`${theClient(ctx.self)} times out with only ${have}`,
      sends: say`sends the read request to the rest of the replica set: ${replicaNames(others)}`,
      milestone: milestones.getRetry(),
    })
    return
  }
  if (unreachable === 'answerLocal' && op.answers.length > 0) {
    const best = found(op, quorum)
    finish(client, op, 'ok', best, ctx)
    ctx.announce?.({
      line: 'get.local',
      value: valueText(best),
      says: say`${theClient(ctx.self)} reaches only ${replicaNames(op.answers.map(({ from }) => from))}. To stay available, ${words(op)} ${changeSegment(`returns ${valueText(best)}`)} without a quorum`,
      milestone: milestones.getOk(...valuesIn(best)),
    })
    return
  }
  finish(client, op, 'unavailable', null, ctx)
  ctx.announce?.({
    line: 'get.unavailable',
    value: have,
    says: say`${theClient(ctx.self)} times out with only ${have}. Without a read quorum, ${words(op)} ${errorSegment('is unavailable')}`,
    milestone: milestones.getUnavailable(op.key),
  })
}

/**
 * The get has R responses but could not write the value back to W replicas, so it cannot guarantee that a later get
 * sees that value.
 */
function repairTimedOut(client: ClientState, op: GetState, ctx: ClientContext): void {
  const { copy, acks, need } = op.repair as NonNullable<GetState['repair']>
  finish(client, op, 'unavailable', null, ctx)
  ctx.announce?.({
    line: 'get.unavailable',
    value: progress(acks.length, need, 'replica'),
    says: say`${theClient(ctx.self)} times out before ${counted(need, 'replica')} ${need === 1 ? 'confirms' : 'confirm'} the value ${valueText(copy)}, so ${words(op)} ${errorSegment('is unavailable')}`,
    milestone: milestones.getUnavailable(op.key),
  })
}

function endStandIns(op: GetState, ctx: ClientContext): void {
  if (op.standInTimer !== null) ctx.cancelTimer(op.standInTimer)
  op.standInTimer = null
}

function finish(
  client: ClientState,
  op: GetState,
  status: GetResult['status'],
  copy: Copy | null,
  ctx: ClientContext,
): void {
  op.status = status
  noteReturn(client, op.id)
  ctx.cancelTimer(op.timer)
  endStandIns(op, ctx)
  const clocks = versionsIn(copy).map(({ version }) => version.clock)
  if (clocks.some((clock) => clock !== undefined))
    client.contexts[op.key] = joined([client.contexts[op.key], ...clocks])
  // Responses that arrived during the repair do not contribute to the result.
  const answers = op.answers
    .slice(0, op.need)
    .map((reply) => ({ from: reply.from, copy: reply.copy && duplicate(reply.copy) }))
  const result: GetResult = { status, answers, copy: copy && duplicate(copy) }
  ctx.reply(op.id, result)
}
