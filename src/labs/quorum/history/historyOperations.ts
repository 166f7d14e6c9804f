import { group } from 'd3-array'
import type { OperationId } from '../../../engine/kernel/role.ts'
import type { UserOperation } from '../../../engine/kernel/world.ts'
import type { OperationRecord, Recording } from '../../../engine/record/recording.ts'
import { didOperationSucceed, singleValueOfReadResult } from '../../../protocols/quorum/invariants/checkOperation.ts'
import {
  formatReplicaValue,
  type QuorumGetResult,
  type QuorumNodeName,
  type QuorumRequest,
} from '../../../protocols/quorum/messages.ts'
import { truncateLabel } from '../../../scene/graphics/fitText.ts'
import { formatOrdinal } from '../text.ts'

/** An operation of a recording, as an interval in the history of its key. */
export interface OperationOnKey {
  readonly id: OperationId
  readonly client: QuorumNodeName
  readonly key: string
  /** Only user-supplied histories can contain a compare-and-set. */
  readonly verb: 'put' | 'get' | 'cas'
  /** The get's ordinal, such as "2nd", if its client reads the key more than once. */
  readonly place?: string | undefined
  /**
   * The value that was written or read, or `null` for NIL. If a get returned several concurrent values, this is the one
   * that the linearizability checker uses.
   */
  readonly value: string | null
  /** The text for the value in a sentence, if it differs from `value`. */
  readonly valueText?: string
  /** The step in which the operation was called. */
  readonly call: number
  /** The step in which the operation returned, or Infinity if it has not returned. */
  readonly end: number
  /** Whether the operation returned ok. If a put did not, it may or may not have taken effect. */
  readonly ok: boolean
  /** The request, such as `put v2` or `get`. */
  readonly asked: string
  /** The request with its outcome, such as `put v2 failed` or `get → v1`. */
  readonly label: string
}

/** Longer values are truncated. */
const MAX_VALUE_LENGTH = 12

/** The operations of a recording, grouped by key. The index is extended as the recording grows. */
interface Index {
  sorted: number
  readonly byKey: Map<string, OperationRecord[]>
}

const indices = new WeakMap<Recording<unknown>, Index>()

function indexOf(recording: Recording<unknown>): Index['byKey'] {
  const index: Index = indices.get(recording) ?? { sorted: 0, byKey: new Map() }
  indices.set(recording, index)
  const { operationRecords } = recording
  for (; index.sorted < operationRecords.length; index.sorted++) {
    const record = operationRecords[index.sorted] as OperationRecord
    const { key } = record.operation.description as QuorumRequest
    const known = index.byKey.get(key)
    if (known === undefined) index.byKey.set(key, [record])
    else known.push(record)
  }
  return index.byKey
}

/** Returns the recorded operations on one key, in call order. */
export function operationRecordsOfKey(recording: Recording<unknown>, key: string): readonly OperationRecord[] {
  return indexOf(recording).get(key) ?? []
}

/** Returns the operations on one key as history intervals, in call order. */
export function historyOperationsOfKey(recording: Recording<unknown>, key: string): OperationOnKey[] {
  const records = operationRecordsOfKey(recording, key)
  const all = records.map(({ operation }) => operation)
  const ordinals = ordinalsOfGets(all)
  return records.map(({ operation, invokedStep, returnedStep }) => {
    const request = operation.description as QuorumRequest
    const ok = didOperationSucceed(operation)
    const copy = (operation.result as Partial<QuorumGetResult> | undefined)?.copy
    const call = request.do === 'put' ? `put ${truncateLabel(request.value, MAX_VALUE_LENGTH)}` : 'get'
    const answer = request.do === 'get' ? truncateLabel(formatReplicaValue(copy), MAX_VALUE_LENGTH) : undefined
    return {
      id: operation.id,
      client: operation.node as QuorumNodeName,
      key,
      verb: request.do,
      place: ordinals.get(operation.id),
      value: request.do === 'put' ? request.value : singleValueOfReadResult(copy ?? null, all),
      call: invokedStep,
      end: returnedStep,
      ok,
      asked: call,
      label: labelOf(call, operation, ok, answer),
    }
  })
}

/** Numbers the gets of each client that has more than one get. */
function ordinalsOfGets(operations: readonly UserOperation[]): Map<OperationId, string> {
  const gets = operations.filter(({ description }) => (description as QuorumRequest).do === 'get')
  const several = [...group(gets, ({ node }) => node).values()].filter((own) => own.length > 1)
  return new Map(several.flatMap((own) => own.map(({ id }, i) => [id, formatOrdinal(i + 1)] as const)))
}

function labelOf(call: string, operation: UserOperation, ok: boolean, answer: string | undefined): string {
  const { result } = operation
  if (result === undefined) return call
  if (!ok) return `${call} ${(result as QuorumGetResult).status}`
  return answer === undefined ? call : `${call} → ${answer}`
}

/** Returns the keys of a recording's operations, in order of first use. */
export function keysUsedInRecording(recording: Recording<unknown>): string[] {
  return [...indexOf(recording).keys()]
}

/** The status of an operation at a given step. */
export type HistoryOperationStatus = 'future' | 'pending' | 'ok' | 'unknown'

export function operationStatusAt({ call, end, ok }: OperationOnKey, cursor: number): HistoryOperationStatus {
  if (call > cursor) return 'future'
  if (end > cursor) return 'pending'
  return ok ? 'ok' : 'unknown'
}
