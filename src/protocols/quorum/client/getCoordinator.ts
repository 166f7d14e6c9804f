import {
  changedValueInSentence,
  errorInSentence,
  messageInSentence,
  nodeInSentence,
  type Sentence,
  say,
} from '../../../engine/kernel/role.ts'
import {
  formatReplicaValue,
  type QuorumClientState,
  type QuorumCommand,
  type QuorumContext,
  type QuorumGetResult,
  type QuorumGetState,
  type QuorumNodeName,
  type QuorumReadResponse,
  type QuorumRequest,
} from '../messages.ts'
import { quorumMilestones } from '../milestones.ts'
import {
  clientAtSentenceStart,
  formatOwnLevel,
  formatQuorumProgress,
  formatQuorumSize,
  replicasInSentence,
} from '../narrationText.ts'
import { type QuorumSettings, quorumOfRequest } from '../settings.ts'
import {
  cloneReplicaValue,
  hasNewerVersion,
  haveSameVersions,
  listSiblingValues,
  listVersions,
  mergeNewestVersions,
  mergeVectorClocks,
  type ReplicaValue,
} from '../versions.ts'
import { countVotes, type ReplicaVotes, sendersOfReplies, takeQuorumOfReplies } from '../votes.ts'
import {
  assignFallbackNodes,
  describeMissingReplies,
  findUnresponsiveReplicas,
  startFallbackTimer,
} from './fallbackNodes.ts'
import { markOperationAsReturned } from './operations.ts'
import {
  formatReadRepairValue,
  formatRepairQuorum,
  type ReadRepairOutcome,
  recordReadRepairAck,
  recordReadRepairRefusal,
  runAsyncReadRepair,
  startBlockingReadRepair,
} from './readRepair.ts'

const formatCall = ({ key }: Pick<QuorumGetState, 'key'>) => messageInSentence(`get(${key})`)

const formatResponseProgress = (op: QuorumGetState): string =>
  formatQuorumProgress(sendersOfReplies(takeQuorumOfReplies(op.answers, op)), op, 'response')

/**
 * `client.get(k)` (CS162 slides 3 and 5): sends a read request to all replicas of the key, or at first only to those in
 * `from`.
 */
export function startQuorumGet(
  client: QuorumClientState,
  { key, from, level }: Extract<QuorumCommand, { do: 'get' }>,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { replicasOf, votes, timeout_us } = quorum
  const { size, awaited } = quorumOfRequest('get', level, quorum)
  const replicas = replicasOf(key)
  const asked = chooseInitialReplicas(replicas, from, size, votes)
  const description: QuorumRequest = {
    do: 'get',
    key,
    replicas: [...replicas],
    need: size,
    ...(votes && { votes }),
    ...(level && { level }),
  }
  const id = ctx.begin(description)
  for (const replica of asked) ctx.send(replica, { kind: 'read', operation: id, key })
  const op: QuorumGetState = {
    do: 'get',
    id,
    key,
    replicas: [...replicas],
    need: awaited,
    ...(votes && { votes: { ...votes } }),
    status: 'pending',
    asked,
    answers: [],
    repair: null,
    standIns: [],
    timer: ctx.setTimer({ operation: id }, timeout_us, 'foreground'),
    standInTimer: null,
  }
  startFallbackTimer(op, quorum, ctx)
  client.operations.push(op)
  ctx.announce?.({
    line: 'get.send',
    value: asked.length <= 4 ? asked.join(', ') : `${asked.length} replicas`,
    says: say`${clientAtSentenceStart(ctx.self)} calls ${formatCall(op)}${formatOwnLevel('R', level)}`,
    sends: say`sends a read request to ${replicasInSentence(asked)} and waits for ${formatQuorumSize(op, 'response')}`,
    milestone: from.length === 0 ? quorumMilestones.getSent(ctx.self) : quorumMilestones.getSentTo(...asked),
  })
}

/**
 * Returns all replicas, or the replicas that the user named. If the user named too few for a read quorum, adds others in
 * placement order.
 */
export function chooseInitialReplicas(
  replicas: readonly QuorumNodeName[],
  from: readonly QuorumNodeName[],
  need: number,
  votes: ReplicaVotes | undefined,
): QuorumNodeName[] {
  if (from.length === 0) return [...replicas]
  const asked = [...from]
  for (const name of replicas) if (!asked.includes(name) && countVotes(asked, votes) < need) asked.push(name)
  return asked
}

/** Handles a replica's response. At the R-th response, the get picks the newest version among the responses. */
export function handleReadResponse(
  client: QuorumClientState,
  op: QuorumGetState,
  from: QuorumNodeName,
  copy: ReplicaValue | null,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  if (op.answers.some((reply) => reply.from === from)) {
    ctx.explain?.({
      line: 'get.wait',
      says: say`${clientAtSentenceStart(ctx.self)} ignores a duplicate response from replica ${nodeInSentence(from)}`,
    })
    return
  }
  op.answers.push({ from, copy: copy && cloneReplicaValue(copy) })
  if (op.status !== 'pending' || op.repair !== null) return handleLateResponse(op, from, copy, quorum, ctx)
  const progressText = formatResponseProgress(op)
  const done = countVotes(sendersOfReplies(op.answers), op.votes) >= op.need
  ctx.explain?.({ line: 'get.wait', value: progressText, outcome: done })
  if (!done) {
    ctx.explain?.({
      says: say`${clientAtSentenceStart(ctx.self)} receives the value ${formatReplicaValue(copy)} from replica ${nodeInSentence(from)}. It has ${changedValueInSentence(progressText)} for ${formatCall(op)} and keeps waiting`,
    })
    return
  }
  const best = chooseResult(op, quorum)
  if (startRepairIfNeeded(op, best, quorum, ctx)) return
  completeGet(client, op, best, quorum, ctx)
}

/**
 * Returns the newest value among the responses. It returns the first response instead in two cases: the scheme does not
 * order writes, or the user replaced the pseudocode line `get.return`.
 */
function chooseResult(
  { answers }: Pick<QuorumGetState, 'answers'>,
  { scheme, code }: QuorumSettings,
): ReplicaValue | null {
  const copies = answers.map((reply) => reply.copy)
  const takesFirst = scheme === 'everyone' || code.formOf('get.return') === 'first'
  return mergeNewestVersions(takesFirst ? copies.slice(0, 1) : copies)
}

function handleLateResponse(
  op: QuorumGetState,
  from: QuorumNodeName,
  copy: ReplicaValue | null,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { read, code } = quorum
  ctx.explain?.({
    line: 'get.wait',
    value: 'late response',
    says: say`${clientAtSentenceStart(ctx.self)} ${lateResponseText(op, from, copy, quorum)}`,
  })
  if (read === 'asyncRepair' && op.status === 'ok' && code.has('get.repair')) runAsyncReadRepair(op, ctx)
}

/**
 * Returns the narration for a response that arrives after the get has chosen its result. It repeats that result,
 * because this step is often the last one that the user sees.
 */
function lateResponseText(
  op: QuorumGetState,
  from: QuorumNodeName,
  copy: ReplicaValue | null,
  quorum: QuorumSettings,
): Sentence {
  // Use a general sentence if the get has not succeeded, or if the setting `answerLocal` allowed it to return with
  // fewer than R responses.
  if (op.status !== 'ok' || quorum.unreachable === 'answerLocal')
    return say`receives the value ${formatReplicaValue(copy)} from replica ${nodeInSentence(from)} too late to change the result of ${formatCall(op)}`
  const result = chooseResult({ answers: takeQuorumOfReplies(op.answers, op) }, quorum)
  return copy !== null && quorum.scheme === 'quorum' && hasNewerVersion(copy, result)
    ? say`has already returned ${errorInSentence(`the outdated value ${formatReplicaValue(result)}`)}, because the newer value ${formatReplicaValue(copy)} from ${nodeInSentence(from)} came too late for its read quorum`
    : say`has already returned the value ${formatReplicaValue(result)} for ${formatCall(op)}, so the late response from replica ${nodeInSentence(from)} does not change the result`
}

/**
 * Starts a blocking read repair or a write-back if the read mode requires one. Returns whether the get must wait for
 * acks before it returns.
 */
function startRepairIfNeeded(
  op: QuorumGetState,
  best: ReplicaValue | null,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): boolean {
  const { read, w, timeout_us, code } = quorum
  if (best === null || !code.has('get.repair') || (read !== 'blockingRepair' && read !== 'writeBack')) return false
  const progressText = formatResponseProgress(op)
  if (read === 'blockingRepair') {
    const differs = op.answers.some((reply) => !haveSameVersions(reply.copy, best))
    ctx.explain?.({ line: 'get.differ', value: distinctValues(op.answers).join(' ≠ '), outcome: differs })
    if (!differs) return false
  }
  ctx.explain?.({
    says: say`${clientAtSentenceStart(ctx.self)} has ${progressText}, and ${changedValueInSentence(`the newest value is ${formatReplicaValue(best)}`)}`,
  })
  ctx.cancelTimer(op.timer)
  cancelFallbackTimer(op, ctx)
  op.timer = ctx.setTimer({ operation: op.id }, timeout_us, 'foreground')
  const { acks, need } = startBlockingReadRepair(op, best, w, read === 'writeBack', ctx)
  // If W is small, the replicas that responded with the newest version may already form a write quorum.
  return countVotes(acks, op.votes) < need && code.has('get.acks')
}

/** Completes the get with the newest version, or with all concurrent versions when vector clocks are used. */
function completeGet(
  client: QuorumClientState,
  op: QuorumGetState,
  best: ReplicaValue | null,
  { read, scheme, code }: QuorumSettings,
  ctx: QuorumContext,
): void {
  const progressText = formatResponseProgress(op)
  finish(client, op, 'ok', best, ctx)
  const hasSiblings = listVersions(best).length > 1
  const reason = hasSiblings
    ? ', which are concurrent versions'
    : haveDifferentValues(op.answers)
      ? scheme === 'everyone' || code.formOf('get.return') === 'first'
        ? ', the first value to arrive'
        : ', the newest value'
      : ''
  ctx.announce?.({
    line: 'get.return',
    value: formatReplicaValue(best),
    says: say`${clientAtSentenceStart(ctx.self)} has ${progressText}${formatResponseValues(op.answers)}, so ${formatCall(op)} ${changedValueInSentence(`returns ${formatReplicaValue(best)}`)}${reason}`,
    milestone: quorumMilestones.getOk(...listSiblingValues(best)),
  })
  if (read === 'asyncRepair' && code.has('get.repair')) runAsyncReadRepair(op, ctx)
}

/**
 * Handles an ack for a get's repair: the replica has stored the value or has a newer one. The get returns after W acks.
 */
export function handleReadRepairAck(
  client: QuorumClientState,
  op: QuorumGetState,
  from: QuorumNodeName,
  hasNewer: boolean,
  ctx: QuorumContext,
): void {
  afterRepair(client, op, recordReadRepairAck(op, from, hasNewer, ctx), ctx)
}

/** Handles a replica's refusal to store a get's repair. */
export function handleReadRepairRefusal(
  client: QuorumClientState,
  op: QuorumGetState,
  from: QuorumNodeName,
  ctx: QuorumContext,
): void {
  afterRepair(client, op, recordReadRepairRefusal(op, from, ctx), ctx)
}

function afterRepair(
  client: QuorumClientState,
  op: QuorumGetState,
  outcome: ReadRepairOutcome,
  ctx: QuorumContext,
): void {
  const { repair } = op
  if (outcome === 'waits' || repair === null) return
  if (outcome === 'failed') {
    finish(client, op, 'failed', null, ctx)
    ctx.announce?.({
      line: 'get.acks',
      says: say`${clientAtSentenceStart(ctx.self)} can no longer store the value ${formatReplicaValue(repair.copy)} on ${formatRepairQuorum(op, repair.need)}, because too many refused it, so ${formatCall(op)} ${errorInSentence('fails')}`,
      milestone: quorumMilestones.getFailed(op.key),
    })
    return
  }
  finish(client, op, 'ok', repair.copy, ctx)
  ctx.announce?.({
    line: 'get.return',
    value: formatReplicaValue(repair.copy),
    says: say`${clientAtSentenceStart(ctx.self)} now knows that ${replicasInSentence(repair.acks)} ${repair.acks.length === 1 ? 'has' : 'have'} ${formatReadRepairValue(repair)}. That is a write quorum, so ${formatCall(op)} ${changedValueInSentence(`returns ${formatReplicaValue(repair.copy)}`)}`,
    milestone: quorumMilestones.getOk(...listSiblingValues(repair.copy)),
  })
}

const distinctValues = (answers: readonly QuorumReadResponse[]) => [
  ...new Set(answers.map(({ copy }) => formatReplicaValue(copy))),
]
const haveDifferentValues = (answers: readonly QuorumReadResponse[]) => distinctValues(answers).length > 1

/**
 * Formats the values in the responses as " (V14 and NIL)". Returns an empty string unless there are two or three
 * distinct values.
 */
function formatResponseValues(answers: readonly QuorumReadResponse[]): string {
  const values = distinctValues(answers)
  const last = values.at(-1)
  if (answers.length === 1 || values.length > 3) return ''
  return values.length === 1 ? '' : ` (${values.slice(0, -1).join(', ')} and ${last})`
}

/**
 * Sends the read request to fallback nodes in place of the replicas that have not responded (sloppy quorum, Dynamo
 * 2007, section 4.6).
 */
export function sendReadToFallbackNodes(op: QuorumGetState, quorum: QuorumSettings, ctx: QuorumContext): void {
  const responders = op.answers.map(({ from }) => from)
  const fallbacks = assignFallbackNodes(op, findUnresponsiveReplicas(op, responders), quorum)
  op.standIns.push(...fallbacks)
  op.asked = [...op.asked, ...fallbacks.map((fallback) => fallback.node)]
  for (const one of fallbacks) ctx.send(one.node, { kind: 'read', operation: op.id, key: op.key })
  op.standInTimer = null
  if (fallbacks.length === 0) return
  startFallbackTimer(op, quorum, ctx)
  ctx.announce?.({
    line: 'get.standIn',
    value: fallbacks.map(({ home, node: name }) => `${name} for ${home}`).join(', '),
    says: describeMissingReplies(
      ctx.self as QuorumNodeName,
      fallbacks.map(({ home }) => home),
    ),
    sends: say`asks ${replicasInSentence(fallbacks.map((fallback) => fallback.node))} instead (sloppy quorum)`,
    milestone: quorumMilestones.getSloppy(),
  })
}

/**
 * Handles a get that has too few responses at its timeout. The client retries once with the replicas that it has not
 * asked yet, and then stops waiting.
 */
export function handleGetTimeout(
  client: QuorumClientState,
  op: QuorumGetState,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  if (op.repair !== null) return handleRepairTimeout(client, op, ctx)
  const { timeout_us, unreachable } = quorum
  const progressText = formatResponseProgress(op)
  const others = op.replicas.filter((name) => !op.asked.includes(name))
  if (others.length > 0) {
    op.asked = [...op.asked, ...others]
    for (const replica of others) ctx.send(replica, { kind: 'read', operation: op.id, key: op.key })
    op.timer = ctx.setTimer({ operation: op.id }, timeout_us, 'foreground')
    ctx.announce?.({
      line: 'get.timeout',
      value: progressText,
      says: say`${clientAtSentenceStart(ctx.self)} times out with only ${progressText}`,
      sends: say`sends the read request to the rest of the replica set: ${replicasInSentence(others)}`,
      milestone: quorumMilestones.getRetry(),
    })
    return
  }
  if (unreachable === 'answerLocal' && op.answers.length > 0) {
    const best = chooseResult(op, quorum)
    finish(client, op, 'ok', best, ctx)
    ctx.announce?.({
      line: 'get.local',
      value: formatReplicaValue(best),
      says: say`${clientAtSentenceStart(ctx.self)} has a response only from ${replicasInSentence(op.answers.map(({ from }) => from))}. To stay available, ${formatCall(op)} ${changedValueInSentence(`returns ${formatReplicaValue(best)}`)} without a quorum`,
      milestone: quorumMilestones.getOk(...listSiblingValues(best)),
    })
    return
  }
  finish(client, op, 'unavailable', null, ctx)
  ctx.announce?.({
    line: 'get.unavailable',
    value: progressText,
    says: say`${clientAtSentenceStart(ctx.self)} times out with only ${progressText}. Without a read quorum, ${formatCall(op)} ${errorInSentence('is unavailable')}`,
    milestone: quorumMilestones.getUnavailable(op.key),
  })
}

/**
 * Ends a get as unavailable when its repair times out. Fewer than W replicas confirmed the value, so returning it would
 * be unsafe: a later get might return an older value.
 */
function handleRepairTimeout(client: QuorumClientState, op: QuorumGetState, ctx: QuorumContext): void {
  const { copy, acks, need } = op.repair as NonNullable<QuorumGetState['repair']>
  finish(client, op, 'unavailable', null, ctx)
  ctx.announce?.({
    line: 'get.unavailable',
    value: formatQuorumProgress(acks, { need, votes: op.votes }, 'replica'),
    says: say`${clientAtSentenceStart(ctx.self)} times out before ${formatRepairQuorum(op, need)} ${need === 1 && !op.votes ? 'confirms' : 'confirm'} the value ${formatReplicaValue(copy)}, so ${formatCall(op)} ${errorInSentence('is unavailable')}`,
    milestone: quorumMilestones.getUnavailable(op.key),
  })
}

function cancelFallbackTimer(op: QuorumGetState, ctx: QuorumContext): void {
  if (op.standInTimer !== null) ctx.cancelTimer(op.standInTimer)
  op.standInTimer = null
}

function finish(
  client: QuorumClientState,
  op: QuorumGetState,
  status: QuorumGetResult['status'],
  copy: ReplicaValue | null,
  ctx: QuorumContext,
): void {
  op.status = status
  markOperationAsReturned(client, op.id)
  ctx.cancelTimer(op.timer)
  cancelFallbackTimer(op, ctx)
  const clocks = listVersions(copy).map(({ version }) => version.clock)
  if (clocks.some((clock) => clock !== undefined))
    client.contexts[op.key] = mergeVectorClocks([client.contexts[op.key], ...clocks])
  // Responses that arrived during the repair do not contribute to the result.
  const answers = takeQuorumOfReplies(op.answers, op).map((reply) => ({
    from: reply.from,
    copy: reply.copy && cloneReplicaValue(reply.copy),
  }))
  const result: QuorumGetResult = { status, answers, copy: copy && cloneReplicaValue(copy) }
  ctx.reply(op.id, result)
}
