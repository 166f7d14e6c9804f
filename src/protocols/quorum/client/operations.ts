import { copyData } from '../../../engine/checker/storage/plainData.ts'
import type { OperationId } from '../../../engine/kernel/role.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import type { QuorumContext } from '../facts.ts'
import type {
  QuorumClientState,
  QuorumCommand,
  QuorumGetResult,
  QuorumGetState,
  QuorumNodeName,
  QuorumOperationState,
  QuorumPutResult,
  QuorumPutState,
  QuorumRequest,
} from '../messages.ts'
import { type QuorumSettings, quorumSizeForRequest } from '../settings.ts'
import { listVersions, mergeVectorClocks, type ReplicaValue, type WriteVersion } from '../versions.ts'
import { firstRepliesFormingQuorum } from '../votes.ts'
import { cancelFallbackNodeTimer } from './fallbackNodes.ts'

/** The number of returned operations that a client keeps, to handle late replies. */
const MAX_RETURNED_OPERATIONS = 8

/** The command with which a user starts a put or a get. */
export type QuorumRequestCommand<Verb = 'put' | 'get'> = Extract<QuorumCommand, { do: Verb }>

/** Starts a user's put, and returns the client's record of it. The caller sends the messages and starts the timers. */
export function createQuorumPutState(
  client: QuorumClientState,
  command: QuorumRequestCommand<'put'>,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): QuorumPutState {
  const { key, value } = command
  const write = { key, value, version: nextVersion(client, command, quorum, ctx.self) }
  const { requested, awaited } = findQuorum(command, quorum)
  const id = ctx.begin({ do: 'put', ...write, ...requested } satisfies QuorumRequest)
  return {
    do: 'put',
    id,
    ...write,
    ...awaited,
    status: 'pending',
    acks: [],
    refused: [],
    standIns: [],
    timer: 0,
    standInTimer: null,
  }
}

/** Starts a user's get, and returns the client's record of it. The caller sends the messages and starts the timers. */
export function createQuorumGetState(
  command: QuorumRequestCommand<'get'>,
  quorum: QuorumSettings,
  ctx: QuorumContext,
): QuorumGetState {
  const { key } = command
  const { requested, awaited } = findQuorum(command, quorum)
  const id = ctx.begin({ do: 'get', key, ...requested } satisfies QuorumRequest)
  return {
    do: 'get',
    id,
    key,
    ...awaited,
    status: 'pending',
    asked: [],
    answers: [],
    repair: null,
    standIns: [],
    timer: 0,
    standInTimer: null,
  }
}

/**
 * Returns the quorum that a request asks for, and the quorum that the client waits for. They differ only if the user
 * has changed the pseudocode to wait for one reply fewer.
 */
function findQuorum({ do: verb, key, level }: QuorumRequestCommand, quorum: QuorumSettings) {
  const replicas = quorum.replicasOf(key)
  if (quorum.scheme === 'leader') {
    const requested = { replicas, need: verb === 'put' ? quorum.ackAfter + 1 : 1 }
    return { requested, awaited: requested }
  }
  const { size, awaited } = quorumSizeForRequest(verb, level, quorum)
  const votes = quorum.votes && { votes: quorum.votes }
  return {
    requested: { replicas, need: size, ...votes, ...(level && { level }) },
    awaited: { replicas, need: awaited, ...votes },
  }
}

/**
 * Returns the version of a new put. With vector clocks, it supersedes only the versions of the key that the client has
 * seen (Dynamo 2007, section 4.4).
 */
function nextVersion(
  client: QuorumClientState,
  { key, now_us }: QuorumRequestCommand<'put'>,
  { versions, scheme }: QuorumSettings,
  self: QuorumNodeName,
): WriteVersion {
  const version = { timestamp_us: now_us + client.skew_us, writer: self, seq: ++client.puts }
  if (versions === 'timestamp' || scheme === 'leader') return version
  const context = client.contexts[key] ?? {}
  const clock = { ...context, [self]: (context[self] ?? 0) + 1 }
  client.contexts[key] = { ...clock }
  return { ...version, clock }
}

export function startOperationTimeout(
  op: QuorumOperationState,
  { timeout_us }: QuorumSettings,
  ctx: QuorumContext,
): void {
  op.timer = ctx.setTimer({ operation: op.id }, timeout_us, 'foreground')
}

/** Returns one of the client's operations, or undefined if the client no longer tracks it. */
export function findClientOperation(
  client: QuorumClientState,
  id: OperationId | undefined,
): QuorumOperationState | undefined {
  if (id === undefined) return undefined
  const found = client.operations[findOperationIndex(client, id)]
  return found?.id === id ? found : undefined
}

/**
 * Ends an operation and gives its result to the user. The client remembers only its most recently returned operations.
 */
export function finishClientOperation(
  client: QuorumClientState,
  op: QuorumOperationState,
  result: QuorumPutResult | QuorumGetResult,
  ctx: QuorumContext,
): void {
  op.status = result.status
  ctx.cancelTimer(op.timer)
  cancelFallbackNodeTimer(op, ctx)
  ctx.reply(op.id, copyData(result))
  client.returned.push(op.id)
  if (client.returned.length <= MAX_RETURNED_OPERATIONS) return
  const oldest = client.returned.shift() as OperationId
  client.operations.splice(findOperationIndex(client, oldest), 1)
}

/** Ends a get. The client remembers the vector clocks of the result, so that its next put supersedes these versions. */
export function finishQuorumGet(
  client: QuorumClientState,
  op: QuorumGetState,
  status: QuorumGetResult['status'],
  copy: ReplicaValue | null,
  ctx: QuorumContext,
): void {
  const clocks = listVersions(copy).map(({ version }) => version.clock)
  if (clocks.some(isNotUndefined)) client.contexts[op.key] = mergeVectorClocks([client.contexts[op.key], ...clocks])
  // Responses that arrived during the repair do not contribute to the result.
  finishClientOperation(client, op, { status, answers: firstRepliesFormingQuorum(op.answers, op), copy }, ctx)
}

/**
 * Returns the index at which an operation is or would be inserted. Uses binary search, because operations are sorted by
 * id.
 */
function findOperationIndex({ operations }: QuorumClientState, id: OperationId): number {
  let [low, high] = [0, operations.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((operations[middle] as QuorumOperationState).id < id) low = middle + 1
    else high = middle
  }
  return low
}
