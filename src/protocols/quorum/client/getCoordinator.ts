import { copyData } from '../../../engine/checker/storage/plainData.ts'
import { withoutItems } from '../../../engine/text/collections.ts'
import type { QuorumContext, QuorumFact } from '../facts.ts'
import type { QuorumClientState, QuorumGetState, QuorumNodeName, QuorumReadResponse } from '../messages.ts'
import { type QuorumSettings, quorumSizeForRequest } from '../settings.ts'
import { hasNewerVersion, mergeNewestVersions, type ReplicaValue } from '../versions.ts'
import { countVotes, firstRepliesFormingQuorum, formsQuorum, type ReplicaVotes, sendersOfReplies } from '../votes.ts'
import { assignFallbackNodes, findUnresponsiveReplicas, startFallbackNodeTimer } from './fallbackNodes.ts'
import type { QuorumRequestCommand } from './operations.ts'
import { createQuorumGetState, finishQuorumGet, startOperationTimeout } from './operations.ts'
import { runAsyncReadRepair, startBlockingReadRepair } from './readRepair.ts'

/**
 * `client.get(k)` (CS162 slides 3 and 5): sends a read request to all replicas of the key, or at first only to those in
 * `from`. The client then waits for R responses, so `handleReadResponse` and `handleGetTimeout` run the remaining lines
 * of the pseudocode.
 */
export function startQuorumGet(
  client: QuorumClientState,
  command: QuorumRequestCommand<'get'>,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { from, level } = command
  const op = createQuorumGetState(command, quorum, ctx)
  sendReads(
    op,
    chooseReplicasToAskFirst(op.replicas, from, quorumSizeForRequest('get', level, quorum).size, op.votes),
    ctx,
  )
  startOperationTimeout(op, quorum, ctx)
  startFallbackNodeTimer(op, quorum, ctx)
  client.operations.push(op)
  ctx.note?.({ kind: 'getStarted', op: copyData(op), level, hasChosenReplicas: from.length > 0 })
}

/** Handles a replica's response. At the R-th response, the get picks the newest version among the responses. */
export function handleReadResponse(
  client: QuorumClientState,
  op: QuorumGetState,
  response: QuorumReadResponse,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): void {
  const { from } = response
  if (sendersOfReplies(op.answers).includes(from))
    return ctx.note?.({ kind: 'duplicateReplyIgnored', from, verb: 'get' })
  op.answers.push(copyData(response))
  if (op.status !== 'pending' || op.repair !== null) {
    ctx.noteDetail?.(compareLateResponse(op, response, quorum))
    return runAsyncReadRepair(op, quorum, ctx)
  }
  // Wait for R responses, then return the newest version.
  const hasQuorum = formsQuorum(sendersOfReplies(op.answers), op)
  ctx.noteDetail?.({ kind: 'responseCounted', op: copyData(op), ...response, hasQuorum })
  if (!hasQuorum) return
  const copy = chooseResult(op.answers, quorum)
  const mustWait = copy !== null && startBlockingReadRepair(op, copy, quorum, ctx)
  if (mustWait) return
  finishQuorumGet(client, op, 'ok', copy, ctx)
  ctx.note?.({ kind: 'getSucceeded', op: copyData(op), copy, takesFirstResponse: takesFirstResponse(quorum) })
  runAsyncReadRepair(op, quorum, ctx)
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
  if (op.repair !== null) {
    // Fewer than W replicas confirmed the value. Returning it would be unsafe: a later get might return an older value.
    finishQuorumGet(client, op, 'unavailable', null, ctx)
    return ctx.note?.({ kind: 'repairTimedOut', op: copyData(op) })
  }
  const replicas = withoutItems(op.replicas, op.asked)
  if (replicas.length > 0) {
    sendReads(op, replicas, ctx)
    startOperationTimeout(op, quorum, ctx)
    return ctx.note?.({ kind: 'getRetried', op: copyData(op), replicas })
  }
  const answersAnyway = quorum.unreachable === 'answerLocal' && op.answers.length > 0
  const copy = answersAnyway ? chooseResult(op.answers, quorum) : null
  finishQuorumGet(client, op, answersAnyway ? 'ok' : 'unavailable', copy, ctx)
  ctx.note?.({ kind: 'getTimedOut', op: copyData(op), copy })
}

/**
 * Sends the read request to fallback nodes in place of the replicas that have not responded (sloppy quorum, Dynamo
 * 2007, section 4.6).
 */
export function sendReadToFallbackNodes(op: QuorumGetState, quorum: QuorumSettings, ctx: QuorumContext): void {
  op.standInTimer = null
  const fallbacks = assignFallbackNodes(op, findUnresponsiveReplicas(op, sendersOfReplies(op.answers)), quorum)
  if (fallbacks.length === 0) return
  op.standIns.push(...fallbacks)
  const nodes = fallbacks.map(({ node }) => node)
  sendReads(op, nodes, ctx)
  startFallbackNodeTimer(op, quorum, ctx)
  ctx.note?.({ kind: 'readSentToFallbacks', fallbacks })
}

function sendReads(op: QuorumGetState, nodes: readonly QuorumNodeName[], ctx: QuorumContext): void {
  op.asked.push(...nodes)
  for (const node of nodes) ctx.send(node, { kind: 'read', operation: op.id, key: op.key })
}

/**
 * Returns the replicas that the user named, or all replicas if the user named none. If the named replicas are too few
 * for a read quorum, others are added in placement order.
 */
export function chooseReplicasToAskFirst(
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

/** Returns the newest value among the responses, with all its concurrent versions. */
function chooseResult(responses: readonly QuorumReadResponse[], quorum: QuorumSettings): ReplicaValue | null {
  const copies = responses.map(({ copy }) => copy)
  return mergeNewestVersions(takesFirstResponse(quorum) ? copies.slice(0, 1) : copies)
}

/**
 * A get takes the first response if the scheme does not order writes, or if the user replaced the line `get.return`.
 */
const takesFirstResponse = ({ scheme, code }: QuorumSettings) =>
  scheme === 'everyone' || code.formOf('get.return') === 'first'

/** Compares a response with the result that the get chose before the response arrived. */
function compareLateResponse(
  op: QuorumGetState,
  { from, copy }: QuorumReadResponse,
  quorum: QuorumSettings,
): QuorumFact {
  const hadQuorum = op.status === 'ok' && quorum.unreachable !== 'answerLocal'
  const result = hadQuorum ? chooseResult(firstRepliesFormingQuorum(op.answers, op), quorum) : undefined
  const isNewer = copy !== null && quorum.scheme === 'quorum' && hasNewerVersion(copy, result)
  return { kind: 'lateResponseReceived', op: copyData(op), from, copy, result, isNewer }
}
