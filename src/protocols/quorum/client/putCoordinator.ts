import {
  changedValueInSentence,
  errorInSentence,
  messageInSentence,
  nodeInSentence,
  type Sentence,
  say,
} from '../../../engine/kernel/role.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type {
  FallbackAssignment,
  QuorumClientState,
  QuorumCommand,
  QuorumContext,
  QuorumNodeName,
  QuorumPutResult,
  QuorumPutState,
  QuorumRequest,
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
import { cloneReplicaValue, formatVectorClock, type ReplicaValue, type WriteVersion } from '../versions.ts'
import { countVotes } from '../votes.ts'
import {
  assignFallbackNodes,
  describeMissingReplies,
  findUnresponsiveReplicas,
  startFallbackTimer,
} from './fallbackNodes.ts'
import { markOperationAsReturned } from './operations.ts'
import { cancelHintTimerIfAllAcked, startHintedHandoffTimer } from './strictQuorumHints.ts'

const formatCall = ({ key, value }: Pick<QuorumPutState, 'key' | 'value'>) => messageInSentence(`put(${key}, ${value})`)

/** `client.put(k, v)`, CS162 slides 3 and 4: sends the write to all N replicas of the key. */
export function startQuorumPut(
  client: QuorumClientState,
  command: Extract<QuorumCommand, { do: 'put' }>,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { key, value, level } = command
  const { votes, timeout_us } = quorum
  const { size, awaited } = quorumOfRequest('put', level, quorum)
  const replicas = quorum.replicasOf(key)
  const version = nextVersion(client, command, quorum, ctx.self as QuorumNodeName)
  const copy: ReplicaValue = { value, version }
  const request: QuorumRequest = {
    do: 'put',
    key,
    value,
    version: cloneReplicaValue(copy).version,
    replicas: [...replicas],
    need: size,
    ...(votes && { votes }),
    ...(level && { level }),
  }
  const id = ctx.begin(request)
  for (const replica of replicas) ctx.send(replica, { kind: 'write', operation: id, key, copy })
  const op: QuorumPutState = {
    do: 'put',
    id,
    key,
    value,
    version: cloneReplicaValue(copy).version,
    replicas: [...replicas],
    need: awaited,
    ...(votes && { votes: { ...votes } }),
    status: 'pending',
    acks: [],
    refused: [],
    standIns: [],
    timer: ctx.setTimer({ operation: id }, timeout_us, 'foreground'),
    standInTimer: null,
  }
  startFallbackTimer(op, quorum, ctx)
  startHintedHandoffTimer(op, quorum, ctx)
  client.operations.push(op)
  const clock =
    version.clock === undefined ? '' : ` ${level ? 'and' : 'with'} vector clock ${formatVectorClock(version.clock)}`
  ctx.announce?.({
    line: 'put.send',
    value: replicas.length <= 3 ? replicas.join(', ') : `${replicas.length} replicas`,
    says: say`${clientAtSentenceStart(ctx.self)} calls ${formatCall(command)}${formatOwnLevel('W', level)}${clock}`,
    sends: say`sends the write to ${replicas.length > 3 ? `all ${replicas.length} replicas` : replicasInSentence(replicas)} and waits for ${formatQuorumSize(op, version.clock === undefined ? 'acknowledgment' : 'ack')}`,
    milestone: quorumMilestones.putSent(op.value),
  })
}

/**
 * Returns the version of a new put. With vector clocks, it supersedes only the versions of the key that the client has
 * seen (Dynamo 2007, section 4.4).
 */
function nextVersion(
  client: QuorumClientState,
  { key, now_us }: Extract<QuorumCommand, { do: 'put' }>,
  { versions }: QuorumSettings,
  self: QuorumNodeName,
): WriteVersion {
  client.puts++
  const version = { timestamp_us: now_us + client.skew_us, writer: self, seq: client.puts }
  if (versions === 'timestamp') return version
  const context = client.contexts[key] ?? {}
  const clock = { ...context, [self]: (context[self] ?? 0) + 1 }
  client.contexts[key] = { ...clock }
  return { ...version, clock }
}

/** Handles an ack: the replica has stored the value or has a newer one. The put returns at the W-th ack. */
export function handlePutAck(
  client: QuorumClientState,
  op: QuorumPutState,
  from: QuorumNodeName,
  hasNewer: boolean,
  ctx: QuorumContext,
): void {
  if (op.acks.includes(from)) {
    ctx.explain?.({
      line: 'put.wait',
      says: say`${clientAtSentenceStart(ctx.self)} ignores a duplicate acknowledgment from replica ${nodeInSentence(from)}`,
    })
    return
  }
  op.acks.push(from)
  cancelHintTimerIfAllAcked(op, ctx)
  if (hasNewer) op.newerAt = [...(op.newerAt ?? []), from]
  // If the write was duplicated, the replica may have refused the first copy.
  if (op.refused.includes(from)) op.refused = op.refused.filter((name) => name !== from)
  if (op.status !== 'pending') return explainLateAck(op, from, hasNewer, ctx)
  const done = countVotes(op.acks, op.votes) >= op.need
  const progressText = formatQuorumProgress(op.acks, op, 'ack')
  ctx.explain?.({ line: 'put.wait', value: progressText, outcome: done })
  if (!done) {
    ctx.explain?.({
      says: say`${clientAtSentenceStart(ctx.self)} learns that replica ${nodeInSentence(from)} ${hasNewer ? 'has a newer version' : 'stored the value'}. It has ${changedValueInSentence(progressText)} for ${formatCall(op)} and keeps waiting`,
    })
    return
  }
  finish(client, op, 'ok', ctx)
  ctx.announce?.({
    line: 'put.ok',
    says: say`${clientAtSentenceStart(ctx.self)} has ${progressText}, from ${replicasInSentence(op.acks)}. The write quorum is complete, so ${formatCall(op)} ${changedValueInSentence('returns ok')}`,
    milestone: quorumMilestones.putOk(op.value, op.acks.length),
  })
}

/**
 * Handles a replica's refusal to store the value. After more than N − W refusals, W acks are impossible and the put
 * fails. In a sloppy quorum, a fallback node takes the write instead, as long as one is left.
 */
export function handlePutRefusal(
  client: QuorumClientState,
  op: QuorumPutState,
  from: QuorumNodeName,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const hasReplied = op.refused.includes(from) || op.acks.includes(from)
  if (!hasReplied) op.refused.push(from)
  if (hasReplied || op.status !== 'pending') {
    ctx.explain?.({
      line: 'put.wait',
      says: say`${clientAtSentenceStart(ctx.self)} ignores the refusal from replica ${nodeInSentence(from)}, because ${formatCall(op)} ${hasReplied ? 'has already counted a reply from it' : 'has already returned'}`,
    })
    return
  }
  const isSloppy = quorum.sloppy
  const candidateCount = op.replicas.length + (isSloppy ? quorum.fallbacksOf(op.key).length : 0)
  const possible = op.votes === undefined ? candidateCount : countVotes(op.replicas, op.votes)
  const refused = countVotes(op.refused, op.votes)
  const fails = refused > possible - op.need
  const comparison = op.votes ? `${possible - refused} < ${op.need}` : `${refused} > ${possible} − ${op.need}`
  ctx.explain?.({ line: 'put.failed', value: comparison, outcome: fails })
  if (isSloppy && !fails) {
    const home = op.standIns.find((item) => item.node === from)?.home ?? from
    const fallbacks = assignFallbackNodes(op, [home], quorum)
    if (fallbacks.length > 0) {
      ctx.explain?.({
        says: say`${clientAtSentenceStart(ctx.self)} learns that node ${nodeInSentence(from)} refused the write`,
      })
      return sendHintedWrites(op, fallbacks, quorum, ctx)
    }
  }
  if (!fails) {
    ctx.explain?.({
      line: 'put.wait',
      value: formatQuorumProgress(op.acks, op, 'ack'),
      says: say`${clientAtSentenceStart(ctx.self)} learns that ${nodeInSentence(from)} refused the write. It keeps waiting, because ${formatCount(candidateCount - op.refused.length, isSloppy ? 'other node' : 'other replica')} can still form a write quorum`,
    })
    return
  }
  finish(client, op, 'failed', ctx)
  ctx.announce?.({
    says: say`${clientAtSentenceStart(ctx.self)} can no longer get ${formatQuorumSize(op, 'acknowledgment')}, so ${formatCall(op)} ${errorInSentence('fails')}${describePartialWrite(op)}`,
    milestone: quorumMilestones.putFailed(op.value),
  })
}

/**
 * Sends the write, with a hint, to fallback nodes in place of the replicas that have not responded (Dynamo 2007,
 * section 4.6).
 */
export function sendWriteToFallbackNodes(op: QuorumPutState, quorum: QuorumSettings, ctx: QuorumContext): void {
  op.standInTimer = null
  const fallbacks = assignFallbackNodes(op, findUnresponsiveReplicas(op, op.acks), quorum)
  if (fallbacks.length === 0) return
  // Find the nodes to name in the narration. A replica that refused the write did respond, so name the fallback node
  // that replaced it and then did not respond.
  const unresponsive = fallbacks.map(({ home }) =>
    op.refused.includes(home) ? (op.standIns.findLast((item) => item.home === home)?.node ?? home) : home,
  )
  ctx.explain?.({ says: describeMissingReplies(ctx.self as QuorumNodeName, unresponsive) })
  sendHintedWrites(op, fallbacks, quorum, ctx)
}

function sendHintedWrites(
  op: QuorumPutState,
  fallbacks: readonly FallbackAssignment[],
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  op.standIns.push(...fallbacks)
  const { id: operation, key, value, version } = op
  for (const { home, node: standIn } of fallbacks)
    ctx.send(standIn, { kind: 'write', operation, key, copy: cloneReplicaValue({ value, version }), home })
  // Restart the timer, so that the fallback nodes get as much time as the replicas had.
  if (op.standInTimer !== null) ctx.cancelTimer(op.standInTimer)
  startFallbackTimer(op, quorum, ctx)
  ctx.announce?.({
    line: 'put.standIn',
    value: fallbacks.map(({ home, node: name }) => `${name} for ${home}`).join(', '),
    sends: say`sends the write to ${replicasInSentence(fallbacks.map((fallback) => fallback.node))} as a fallback, with a hint (sloppy quorum)`,
    milestone: quorumMilestones.putSloppy(),
  })
}

/** Handles a put's timeout. The client cannot know whether the value was stored. */
export function handlePutTimeout(
  client: QuorumClientState,
  op: QuorumPutState,
  { unreachable }: QuorumSettings,
  ctx: QuorumContext,
): void {
  const progressText = formatQuorumProgress(op.acks, op, 'ack')
  if (unreachable === 'answerLocal' && op.acks.length > 0) {
    finish(client, op, 'ok', ctx)
    ctx.announce?.({
      line: 'put.local',
      value: progressText,
      says: say`${clientAtSentenceStart(ctx.self)} has an acknowledgment only from ${replicasInSentence(op.acks)}. To stay available, ${formatCall(op)} ${changedValueInSentence('returns ok')} with only ${progressText}`,
      milestone: op.votes
        ? quorumMilestones.putOk(op.value, op.acks.length)
        : quorumMilestones.putOkBelowQuorum(op.value, op.acks.length, op.need),
    })
    return
  }
  finish(client, op, 'unavailable', ctx)
  ctx.announce?.({
    line: 'put.timeout',
    value: progressText,
    says: say`${clientAtSentenceStart(ctx.self)} times out with only ${progressText}, so ${formatCall(op)} ${errorInSentence('is unavailable')}${describePartialWrite(op)}`,
    milestone: quorumMilestones.putUnavailable(op.value),
  })
}

/** Says what the client knows about an unsuccessful put. A silent node may have stored it, because acks get lost too. */
function describePartialWrite({ replicas, standIns, acks, refused, newerAt = [] }: QuorumPutState): Sentence {
  const stored = acks.filter((name) => !newerAt.includes(name))
  const asked = [...replicas, ...standIns.map(({ node }) => node)]
  const silent = asked.filter((name) => !acks.includes(name) && !refused.includes(name))
  if (stored.length === 0) return silent.length === 0 ? [] : say`. Some replicas may still store the value`
  const others = silent.length === 0 ? [] : say`, and ${replicasInSentence(silent)} may have stored it too`
  return say`. Still, ${replicasInSentence(stored)} stored the value${others}`
}

function explainLateAck(op: QuorumPutState, from: QuorumNodeName, hasNewer: boolean, ctx: QuorumContext): void {
  const outcome = op.status === 'ok' ? 'has already completed' : 'has already reported the failure of'
  ctx.explain?.({
    line: 'put.wait',
    value: 'late ack',
    says: say`${clientAtSentenceStart(ctx.self)} ${outcome} ${formatCall(op)}, so the late acknowledgment from ${hasNewer ? say`${nodeInSentence(from)}, which keeps a newer version,` : say`replica ${nodeInSentence(from)}`} changes nothing`,
  })
}

function finish(
  client: QuorumClientState,
  op: QuorumPutState,
  status: QuorumPutResult['status'],
  ctx: QuorumContext,
): void {
  op.status = status
  markOperationAsReturned(client, op.id)
  ctx.cancelTimer(op.timer)
  if (op.standInTimer !== null) ctx.cancelTimer(op.standInTimer)
  op.standInTimer = null
  const result: QuorumPutResult = { status, acks: [...op.acks] }
  ctx.reply(op.id, result)
}
