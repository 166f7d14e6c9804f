import type { OperationId } from '../../../engine/kernel/role.ts'
import { findOperationById, type UserOperation } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { Step } from '../../../engine/record/step.ts'
import { findById } from '../../../engine/text/collections.ts'
import { findPutsNotSuperseded, versionWrittenByPut } from '../../../protocols/quorum/invariants/checkOperation.ts'
import type {
  QuorumGetResult,
  QuorumGetState,
  QuorumMessage,
  QuorumNodeName,
  QuorumNodeState,
  QuorumOperationState,
  QuorumPutState,
  QuorumReplicaState,
  QuorumTimer,
} from '../../../protocols/quorum/messages.ts'
import {
  hasVersionOrNewer,
  isSamePut,
  listVersions,
  type ReplicaValue,
  type WriteVersion,
} from '../../../protocols/quorum/versions.ts'
import { countVotes, sendersOfReplies } from '../../../protocols/quorum/votes.ts'
import type { QuorumMessageRecord, QuorumOperation, QuorumPutOperation } from './typedFrame.ts'
import { asQuorumReplicaState, isQuorumPut, quorumOperationsOf, quorumOperationsOnKey } from './typedFrame.ts'

/** The data that the figure shows about one put: its value, its status and the replies so far. */
export type DisplayedQuorumPut = ReturnType<typeof toDisplayedPut>

/** The data that the figure shows about one get: its status, the responses so far and its result. */
export type DisplayedQuorumGet = ReturnType<typeof toDisplayedGet>

/** The operations that the figure shows: the current or latest put of a key, and the get that follows it. */
export interface DisplayedPutAndGet {
  readonly key?: string
  readonly put?: DisplayedQuorumPut
  readonly get?: DisplayedQuorumGet
  /**
   * The operation that the last step belongs to. If the step belongs to neither the put nor the get, this is whichever
   * of the two started later.
   */
  readonly current?: 'put' | 'get'
  /** The acknowledgment of a delivered hint, if it arrived in the last step. */
  readonly handoff?: QuorumMessageRecord
}

export function displayedOperationsAt(frame: Frame): DisplayedPutAndGet {
  const current = operationOfLastStep(frame) ?? quorumOperationsOf(frame).at(-1)
  if (current === undefined) return {}
  const { key, do: verb } = current.description
  const onKey = quorumOperationsOnKey(frame, key)
  const put = isQuorumPut(current) ? current : onKey.findLast(isQuorumPut)
  const get = verb === 'get' ? current : onKey.findLast(({ description }) => description.do === 'get')
  // A get that finished before the put started is irrelevant to that put.
  const isObsolete = verb === 'put' && get?.returned_us !== undefined && get.id < current.id
  const arrived = frame.recording.message(frame.last?.messageId ?? -1) as QuorumMessageRecord | undefined
  return {
    key,
    handoff: arrived?.message.kind === 'handedOff' && !arrived.lost ? arrived : undefined,
    put: put && toDisplayedPut(frame, put),
    get: get && !isObsolete ? toDisplayedGet(frame, get) : undefined,
    current: verb,
  }
}

function operationOfLastStep(frame: Frame): QuorumOperation | undefined {
  const step = frame.last
  if (step === undefined) return undefined
  const id = operationIdOfStep(step)
  if (id !== undefined) return findOperationById(frame.operations, id) as QuorumOperation | undefined
  if (step.kind !== 'command') return undefined
  const newKey = gainedKey(step)
  if (newKey !== undefined) return quorumOperationsOnKey(frame, newKey)[0]
  const begun = quorumOperationsOf(frame).at(-1)
  return begun?.node === step.node && begun?.invoked_us === step.time_us ? begun : undefined
}

/** Returns a key that the step added to its replica, if any. */
function gainedKey({ before, after }: Step): string | undefined {
  const old = asQuorumReplicaState(before)?.copies
  return (
    old && Object.keys((after as QuorumReplicaState | undefined)?.copies ?? {}).find((key) => !Object.hasOwn(old, key))
  )
}

function operationIdOfStep(step: Step): OperationId | undefined {
  if (step.messageId === null && step.kind !== 'timer') return undefined
  return (step.input as QuorumMessage | QuorumTimer | null)?.operation
}

function clientStateOf(frame: Frame, { id, node }: UserOperation): QuorumOperationState | undefined {
  const state = frame.state(node) as QuorumNodeState | undefined
  return state?.role === 'client' ? findById(state.operations, id) : undefined
}

function toDisplayedPut(frame: Frame, operation: QuorumPutOperation) {
  const { id, node, description, result } = operation
  const state = clientStateOf(frame, operation) as QuorumPutState | undefined
  return {
    ...description,
    id,
    client: node,
    writeBack: result && result.status !== 'ok' ? findWriteBackQuorum(frame, operation) : undefined,
    status: result?.status ?? 'pending',
    /** If the put succeeded, the acks that formed its quorum. Otherwise all acks so far, including late acks. */
    acks: (result?.status === 'ok' ? result.acks : state?.acks) ?? result?.acks ?? [],
    refused: state?.refused ?? [],
  } as const
}

/** Returns the reader that has stored the value of a failed put before its get returned, and on which replicas. */
function findWriteBackQuorum(frame: Frame, put: QuorumPutOperation) {
  for (const operation of quorumOperationsOnKey(frame, put.description.key)) {
    const repair = (clientStateOf(frame, operation) as QuorumGetState | undefined)?.repair
    const isOk = (operation.result as QuorumGetResult | undefined)?.status === 'ok'
    if (repair?.need && isOk && isSamePut(repair.copy.version, versionWrittenByPut(put)))
      return { client: operation.node, acks: repair.acks.slice(0, repair.need) }
  }
  return undefined
}

function toDisplayedGet(frame: Frame, operation: QuorumOperation) {
  const result = operation.result as QuorumGetResult | undefined
  const state = clientStateOf(frame, operation) as QuorumGetState | undefined
  const answers = result?.answers ?? state?.answers ?? []
  return {
    ...operation.description,
    do: 'get',
    id: operation.id,
    client: operation.node,
    status: result?.status ?? 'pending',
    asked: state?.asked ?? sendersOfReplies(answers),
    /** The responses that the get used for its result. While the get is pending, the responses so far. */
    answers,
    /** The value that the get returned. Undefined while the get is pending. */
    copy: result?.copy,
    /** The read repair that the get performs, if any. */
    repair: state?.repair,
  } as const
}

/** Returns the write quorum: the replicas that have acknowledged the put, or its write-back, so far. */
export const writeQuorumOf = (put: DisplayedQuorumPut | undefined): readonly QuorumNodeName[] =>
  put?.writeBack?.acks ?? put?.acks ?? []

/**
 * Returns the read quorum: the replicas that responded to the get. If a pending get needs every replica that it
 * asked, its quorum is already known, so those replicas are returned.
 */
export function readQuorumOf(get: DisplayedQuorumGet | undefined): readonly QuorumNodeName[] {
  if (get === undefined) return []
  const spare = countVotes(get.asked, get.votes) - get.need
  const isFixed =
    get.status === 'pending' && spare >= 0 && get.asked.every((name) => countVotes([name], get.votes) > spare)
  return isFixed ? get.asked : sendersOfReplies(get.answers)
}

/** How a replica's value compares with the newest put of the key, or with several concurrent newest puts. */
interface ReplicaFreshness {
  /** `partial` means that the newest versions were written concurrently, and the replica has only some of them. */
  readonly kind: 'missing' | 'old' | 'partial' | 'current'
  readonly siblings?: number
}

/** Returns the freshness of a replica's value, or undefined if the key has never been written. */
export function replicaFreshnessOf(
  copy: ReplicaValue | undefined,
  latest: readonly WriteVersion[],
): ReplicaFreshness | undefined {
  if (latest.length === 0) return undefined
  if (copy === undefined) return { kind: 'missing' }
  const held = latest.filter((version) => hasVersionOrNewer(copy, version)).length
  if (held === 0) return { kind: 'old' }
  if (held < latest.length) return { kind: 'partial' }
  return { kind: 'current', siblings: listVersions(copy).length }
}

export function formatReplicaFreshness(freshness: ReplicaFreshness | undefined): string {
  if (freshness === undefined) return ''
  const { kind, siblings = 1 } = freshness
  if (siblings > 1) return siblings === 2 ? 'both' : `all ${siblings}`
  return { missing: 'no value', old: 'old', partial: 'conflict', current: 'new' }[kind]
}

/**
 * Returns the newest versions written to a key. There are several only if vector clocks detect concurrent writes. A put
 * that no node has stored yet makes no value old.
 */
export function latestVersionsOfKey(frame: Frame, key: string | undefined): WriteVersion[] {
  const puts = quorumOperationsOnKey(frame, key).filter(isQuorumPut)
  const copies = frame.addresses.flatMap((name) => {
    const state = asQuorumReplicaState(frame.state(name))
    if (state === undefined || key === undefined) return []
    return [state.copies[key], ...state.hints.filter((hint) => hint.key === key).map(({ copy }) => copy)]
  })
  const stored = puts.filter(
    (put) =>
      put.result?.status === 'ok' || copies.some((copy) => copy && hasVersionOrNewer(copy, versionWrittenByPut(put))),
  )
  return findPutsNotSuperseded(stored.length > 0 ? stored : puts).map(versionWrittenByPut)
}

/** Returns the view model of a client's latest put or get of a key. */
export function lastOperationOfClient(
  frame: Frame,
  client: QuorumNodeName,
  key: string | undefined,
  verb: 'put' | 'get',
): DisplayedQuorumPut | DisplayedQuorumGet | undefined {
  const last = quorumOperationsOnKey(frame, key).findLast(
    ({ node, description }) => node === client && description.do === verb,
  )
  return last && (isQuorumPut(last) ? toDisplayedPut(frame, last) : toDisplayedGet(frame, last))
}

/** Returns the latest put of each other client that was in progress at the same time as `put`. */
export function findConcurrentPuts(frame: Frame, put: DisplayedQuorumPut | undefined): DisplayedQuorumPut[] {
  const puts = quorumOperationsOnKey(frame, put?.key).filter(isQuorumPut)
  const own = findById(puts, put?.id)
  if (own === undefined) return []
  return [...new Map(puts.map((other) => [other.node, other])).values()]
    .filter(
      ({ node, invoked_us, returned_us = Infinity }) =>
        node !== own.node && invoked_us < (own.returned_us ?? Infinity) && own.invoked_us < returned_us,
    )
    .map((other) => toDisplayedPut(frame, other))
}
