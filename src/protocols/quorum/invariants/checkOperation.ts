import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import type { QuorumGetResult, QuorumPutRequest, QuorumPutResult, QuorumRequest } from '../messages.ts'
import {
  compareVersions,
  hasVersionOrNewer,
  isSamePut,
  listVersions,
  type ReplicaValue,
  type VersionedValue,
  versionSupersedes,
  type WriteVersion,
} from '../versions.ts'
import { indexPutsToKey } from './putIndex.ts'

/** The data that the invariants need about an operation. It is recorded at the moment when the operation returns. */
export interface QuorumOperationVerdict {
  /**
   * The number of operations that had started when this operation returned. Any operation with a higher id started
   * after this return, even if the two events have the same timestamp.
   */
  readonly invoked: number
  /** The results of checking the value that a get returned. Absent for a put, and for a get that failed. */
  readonly get?: QuorumReadVerdict
}

/** The results of checking a get's value against the puts, at the moment when the get returns. */
interface QuorumReadVerdict {
  /**
   * The version that the get should have returned. If the read was stale, it is the newest version that the get missed.
   * Otherwise, it is the newest version whose put succeeded before the get started. Null if there is no such put.
   */
  readonly newest: WriteVersion | null
  /** Whether the result is up to date. It is stale if a newer put had already succeeded when the get started. */
  readonly fresh: boolean
  /** Whether one of the responding replicas had acknowledged the put of `newest`. True if there is no such put. */
  readonly overlaps: boolean
  /** Whether the value was written by a put that had already started. Always true for NIL. */
  readonly known: boolean
}

export function checkQuorumOperation(operation: UserOperation, world: World): QuorumOperationVerdict {
  const isGet = !isPutRequest(operation) && didOperationSucceed(operation)
  const invoked = world.operations.length
  return isGet ? { invoked, get: checkGet(operation, world.operations) } : { invoked }
}

/** A run with fewer operations than this is searched directly, because building an index would cost more. */
const MIN_INDEXED_OPERATIONS = 64

/**
 * Returns the puts to a get's key. In a long run, it omits the puts that were superseded before the get started, if the
 * get returned a value that is at least as recent as all of them. Such puts cannot change the get's verdict.
 */
function findPutsRelevantToGet(get: UserOperation, operations: readonly UserOperation[]): UserOperation[] {
  const { key } = get.description as QuorumRequest
  if (operations.length < MIN_INDEXED_OPERATIONS)
    return operations.filter((operation) => isPutRequest(operation) && quorumRequestOf(operation).key === key)
  const index = indexPutsToKey(operations, key)
  if (index === undefined) return []
  const putAt = (position: number) => operations[position] as UserOperation
  for (const put of index.positions.slice(index.summarized).map(putAt)) {
    if (!isBefore(put, get)) break
    if (didOperationSucceed(put)) index.latest = findPutsNotSuperseded([...index.latest, put])
    index.returnedBy = Math.max(index.returnedBy, (put.judgement as QuorumOperationVerdict).invoked)
    index.summarized++
  }
  const recent = [...index.latest, ...index.positions.slice(index.summarized).map(putAt)]
  const lastSummarized = operations[index.positions[index.summarized - 1] ?? -1]
  const isRecent = ({ version }: VersionedValue) => {
    const source = recent.find((put) => isPutOfVersion(put, version))
    if (source === undefined) return false
    // With timestamps, the value counts as recent only if its put (`source`) had not returned before the last of the
    // old puts (`lastSummarized`) started. With vector clocks, freshness does not depend on real time.
    return version.clock !== undefined || lastSummarized === undefined || !isBefore(source, lastSummarized)
  }
  const versions = listVersions((get.result as QuorumGetResult).copy)
  const canOmitOldPuts = index.returnedBy < get.id && versions.length > 0 && versions.every(isRecent)
  return canOmitOldPuts ? recent : index.positions.map(putAt)
}

/** Checks the result of a get against the puts to its key. */
function checkGet(operation: UserOperation, operations: readonly UserOperation[]): QuorumReadVerdict {
  const { answers, copy } = operation.result as QuorumGetResult
  const puts = findPutsRelevantToGet(operation, operations)
  const completed = puts.filter((put) => didOperationSucceed(put) && isBefore(put, operation))
  const before = findPutsNotSuperseded(completed)
  const byClock = completed.some((put) => versionWrittenByPut(put).clock !== undefined)
  const missed = byClock
    ? before.filter((put) => !hasVersionOrNewer(copy, versionWrittenByPut(put)))
    : findMissedPuts(completed, puts, copy)
  const last = findNewestPut(missed) ?? findNewestPut(before)
  const acks = (last?.result as QuorumPutResult | undefined)?.acks
  return {
    newest: last === undefined ? null : versionWrittenByPut(last),
    fresh: missed.length === 0,
    overlaps: acks === undefined || answers.some(({ from }) => acks.includes(from)),
    known: listVersions(copy).every((read) => puts.some((put) => isWrittenBy(read, put))),
  }
}

const isWrittenBy = ({ value, version }: VersionedValue, put: UserOperation): boolean =>
  isPutOfVersion(put, version) && (put.description as QuorumPutRequest).value === value

/**
 * Returns the completed puts that a get should have seen but did not. Suppose that put A wrote the value that the get
 * returned. The get missed each completed put that started after A had returned.
 *
 * Real time is compared, not versions, because clock skew can put versions in the wrong order. A put that overlaps A is
 * not missed, because either may count as the last (regular register, Lamport 1986).
 */
function findMissedPuts(
  completed: readonly UserOperation[],
  puts: readonly UserOperation[],
  copy: ReplicaValue | null,
): UserOperation[] {
  const source = copy && puts.find((put) => isPutOfVersion(put, copy.version))
  if (!source) return [...completed]
  // If the put that wrote the returned value never succeeded, it may have taken effect after all the others. Then the
  // get missed nothing.
  return didOperationSucceed(source) ? completed.filter((put) => isBefore(source, put)) : []
}

/**
 * Returns a get's result as the single value of a register. Of several siblings, returns the one that was put last in
 * real time. Null means NIL.
 */
export function registerValueOfGetResult(
  copy: ReplicaValue | null,
  operations: readonly UserOperation[],
): string | null {
  const versions = listVersions(copy)
  if (versions.length <= 1) return copy?.value ?? null
  const last = operations.findLast((operation) => versions.some(({ version }) => isPutOfVersion(operation, version)))
  return (last?.description as QuorumPutRequest | undefined)?.value ?? null
}

const isPutOfVersion = (operation: UserOperation, version: WriteVersion): boolean =>
  isPutRequest(operation) && isSamePut(versionWrittenByPut(operation), version)

export const quorumRequestOf = ({ description }: UserOperation): QuorumRequest => description as QuorumRequest

export const isPutRequest = (operation: UserOperation): boolean => quorumRequestOf(operation).do === 'put'

/**
 * Returns the puts that no other put supersedes. There are several only if vector clocks show them to be concurrent.
 *
 * @param canReplace A further condition that a newer put must meet to supersede an older put.
 */
export function findPutsNotSuperseded(
  puts: readonly UserOperation[],
  canReplace: (newer: UserOperation, older: UserOperation) => boolean = () => true,
): UserOperation[] {
  const supersedes = (a: UserOperation, b: UserOperation) =>
    versionSupersedes(versionWrittenByPut(a), versionWrittenByPut(b)) && canReplace(a, b)
  let latest: UserOperation[] = []
  for (const put of puts) {
    if (!latest.some((other) => supersedes(other, put)))
      latest = [...latest.filter((other) => !supersedes(put, other)), put]
  }
  return latest
}

export function didOperationSucceed({ result }: Pick<UserOperation, 'result'>): boolean {
  return (result as QuorumPutResult | QuorumGetResult | undefined)?.status === 'ok'
}

/** Whether `a` had returned when `b` was invoked. */
export function isBefore(a: UserOperation, b: UserOperation): boolean {
  const judgement = a.judgement as QuorumOperationVerdict | undefined
  return judgement !== undefined && judgement.invoked < b.id
}

/** Whether each operation was invoked before the other returned. */
export const areConcurrent = (a: UserOperation, b: UserOperation): boolean => !isBefore(a, b) && !isBefore(b, a)

/** Returns the version that the leader assigned to a put, or else the version that its client assigned. */
export const versionWrittenByPut = (put: UserOperation): WriteVersion =>
  (put.result as QuorumPutResult | undefined)?.version ?? (put.description as QuorumPutRequest).version

/** Returns the request of the put that created a version. */
export function findPutByVersion(
  version: WriteVersion | null,
  operations: readonly UserOperation[],
): QuorumPutRequest | undefined {
  const put = version && operations.find((operation) => isPutOfVersion(operation, version))
  return put?.description as QuorumPutRequest | undefined
}

/** Returns the put with the newest version. */
export function findNewestPut(puts: readonly UserOperation[]): UserOperation | undefined {
  return puts.reduce<UserOperation | undefined>(
    (best, put) =>
      best === undefined || compareVersions(versionWrittenByPut(put), versionWrittenByPut(best)) > 0 ? put : best,
    undefined,
  )
}
