import type { OperationId } from '../../../engine/kernel/role.ts'
import { findOperationById, type UserOperation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import { findPutsNotSuperseded, versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type {
  QuorumGetResult,
  QuorumGetState,
  QuorumMessage,
  QuorumNodeName,
  QuorumNodeState,
  QuorumPutResult,
  QuorumPutState,
  QuorumRequest,
  QuorumTimer,
} from '../../../protocols/quorum/messages.ts'
import {
  hasVersionOrNewer,
  listVersions,
  type ReplicaValue,
  type WriteVersion,
} from '../../../protocols/quorum/versions.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'

/** The view model of a put. */
export type WriteViewModel = ReturnType<typeof toDisplayedPut>

/** The view model of a get. */
export type ReadViewModel = ReturnType<typeof toDisplayedGet>

/** The operations that the figure shows: the current or latest put of a key, and the get that follows it. */
export interface DisplayedOperations {
  readonly key: string | undefined
  readonly put: WriteViewModel | undefined
  readonly get: ReadViewModel | undefined
  /**
   * Which of the two operations the last step belongs to. If it belongs to neither, the operation that started later.
   */
  readonly current: 'put' | 'get' | undefined
}

export function displayedOperationsAt(frame: Frame<unknown>): DisplayedOperations {
  const { operations } = frame
  const event = eventOperation(frame)
  const current = event ?? operations.at(-1)
  if (current === undefined) return { key: undefined, put: undefined, get: undefined, current: undefined }
  const { key } = current.description as QuorumRequest
  const ofKey = operations.filter(({ description }) => (description as QuorumRequest).key === key)
  const last = (verb: 'put' | 'get') => ofKey.findLast(({ description }) => (description as QuorumRequest).do === verb)
  const isA = (verb: 'put' | 'get') => (current.description as QuorumRequest).do === verb
  const put = isA('put') ? current : last('put')
  const get = isA('get') ? current : last('get')
  // A get that finished before the put started is irrelevant to that put.
  const precedesPut = get !== current && put !== undefined && get !== undefined && get.id < put.id
  const isObsolete = precedesPut && get.returned_us !== undefined
  return {
    key,
    put: put && toDisplayedPut(frame, put),
    get: get && !isObsolete ? toDisplayedGet(frame, get) : undefined,
    current: isA('put') ? 'put' : 'get',
  }
}

/** Returns the operation that the last step belongs to. */
function eventOperation(frame: Frame<unknown>): UserOperation | undefined {
  const step = frame.last
  if (step === undefined) return undefined
  const id = operationOfStep(step)
  if (id !== undefined) return findOperationById(frame.operations, id)
  const newKey = step.kind === 'command' ? gainedKey(step as Step<QuorumNodeState>) : undefined
  if (newKey !== undefined)
    return frame.operations.find(({ description }) => (description as QuorumRequest).key === newKey)
  const begun = step.kind === 'command' ? frame.operations.at(-1) : undefined
  return begun?.node === step.node && begun?.invoked_us === step.time_us ? begun : undefined
}

/** Returns a key that the step added to its replica, if any. */
function gainedKey({ before, after }: Step<QuorumNodeState>): string | undefined {
  if (before?.role !== 'replica' || after?.role !== 'replica') return undefined
  return Object.keys(after.copies).find((key) => !Object.hasOwn(before.copies, key))
}

function operationOfStep(step: Step<unknown>): OperationId | undefined {
  if (step.messageId === null && step.kind !== 'timer') return undefined
  return (step.input as QuorumMessage | QuorumTimer | null)?.operation
}

function clientStateOf(
  frame: Frame<unknown>,
  { id, node }: UserOperation,
): QuorumPutState | QuorumGetState | undefined {
  const state = frame.state(node) as QuorumNodeState | undefined
  return state?.role === 'client' ? state.operations.find((operation) => operation.id === id) : undefined
}

function toDisplayedPut(frame: Frame<unknown>, operation: UserOperation) {
  const request = operation.description as QuorumRequest & { do: 'put' }
  const result = operation.result as QuorumPutResult | undefined
  const state = clientStateOf(frame, operation) as QuorumPutState | undefined
  return {
    id: operation.id,
    client: operation.node as QuorumNodeName,
    key: request.key,
    value: request.value,
    version: request.version,
    status: result?.status ?? 'pending',
    need: request.need,
    votes: request.votes,
    level: request.level,
    /** The acks with which the put returned ok. For any other status, all acks so far, including late acks. */
    acks: (result?.status === 'ok' ? result.acks : state?.acks) ?? result?.acks ?? [],
    refused: state?.refused ?? [],
  } as const
}

function toDisplayedGet(frame: Frame<unknown>, operation: UserOperation) {
  const request = operation.description as QuorumRequest
  const result = operation.result as QuorumGetResult | undefined
  const state = clientStateOf(frame, operation) as QuorumGetState | undefined
  const answers = result?.answers ?? state?.answers ?? []
  return {
    id: operation.id,
    client: operation.node as QuorumNodeName,
    key: request.key,
    status: result?.status ?? 'pending',
    need: request.need,
    votes: request.votes,
    level: request.level,
    asked: state?.asked ?? answers.map(({ from }) => from),
    /** The responses that the get used for its result. While the get is pending, the responses so far. */
    answers,
    /** The value that the get returned. Undefined while it is pending. */
    copy: result?.copy,
    /** The read repair that the get performs, if any. */
    repair: state?.repair ?? null,
  } as const
}

/** Returns the replicas that have acknowledged the put so far. */
export const writeQuorumOf = (put: WriteViewModel | undefined): readonly QuorumNodeName[] => put?.acks ?? []

/**
 * Returns the read quorum: the replicas that responded to the get. If a pending get needs every replica that it
 * asked, its quorum is already known, so those replicas are returned.
 */
export function readQuorumOf(get: ReadViewModel | undefined): readonly QuorumNodeName[] {
  if (get === undefined) return []
  const spare = countVotes(get.asked, get.votes) - get.need
  const isFixed =
    get.status === 'pending' && spare >= 0 && get.asked.every((name) => countVotes([name], get.votes) > spare)
  return isFixed ? get.asked : get.answers.map(({ from }) => from)
}

/** How a replica's value compares with the newest put of the key, or with several concurrent newest puts. */
type ReplicaFreshness =
  | { readonly kind: 'missing' | 'old' }
  /** The replica holds only `held` of the `latest` newest versions, which were written concurrently. */
  | { readonly kind: 'partial'; readonly held: number; readonly latest: number }
  | { readonly kind: 'current'; readonly siblings: number }

/** Returns the freshness of a replica's value, or undefined if the key has never been written. */
export function replicaFreshnessOf(
  copy: ReplicaValue | undefined,
  latest: readonly WriteVersion[],
): ReplicaFreshness | undefined {
  if (latest.length === 0) return undefined
  if (copy === undefined) return { kind: 'missing' }
  const held = latest.filter((version) => hasVersionOrNewer(copy, version)).length
  if (held === 0) return { kind: 'old' }
  if (held < latest.length) return { kind: 'partial', held, latest: latest.length }
  return { kind: 'current', siblings: listVersions(copy).length }
}

export function formatReplicaFreshness(freshness: ReplicaFreshness | undefined): string {
  switch (freshness?.kind) {
    case undefined:
      return ''
    case 'missing':
      return 'no value'
    case 'old':
      return 'old'
    case 'partial':
      return 'conflict'
    case 'current':
      return freshness.siblings < 2 ? 'new' : freshness.siblings === 2 ? 'both' : `all ${freshness.siblings}`
  }
}

/** Returns the newest versions written to a key. There are several only if vector clocks detect concurrent writes. */
export function latestVersionsOfKey(frame: Frame<unknown>, key: string | undefined): WriteVersion[] {
  const puts = frame.operations.filter(({ description }) => {
    const request = description as QuorumRequest
    return request.do === 'put' && request.key === key
  })
  return findPutsNotSuperseded(puts).map(versionWrittenByPut)
}

/** Returns the view model of a client's latest operation on a key. */
export function lastOperationOfClient(
  frame: Frame<unknown>,
  client: QuorumNodeName,
  key: string | undefined,
): WriteViewModel | ReadViewModel | undefined {
  const last = frame.operations.findLast(
    ({ node, description }) => node === client && (description as QuorumRequest).key === key,
  )
  if (last === undefined) return undefined
  return (last.description as QuorumRequest).do === 'put' ? toDisplayedPut(frame, last) : toDisplayedGet(frame, last)
}
