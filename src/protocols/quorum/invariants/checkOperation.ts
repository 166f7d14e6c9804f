import type { UserOperation, World } from '../../../engine/kernel/world.ts'
import type { QuorumGetResult, QuorumPutResult, QuorumRequest } from '../messages.ts'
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

/** The facts that are recorded when an operation returns. */
export interface QuorumOperationVerdict {
  /**
   * The number of operations that had started when this operation returned. Any operation with a higher id started
   * after this return, even if the two events have the same timestamp.
   */
  readonly invoked: number
  /** Present only for a get that returned ok. */
  readonly get?: QuorumReadVerdict
}

/** The checks on a get's result, evaluated when it returns. */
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

export function checkQuorumOperation(operation: UserOperation, world: World<unknown>): QuorumOperationVerdict {
  const { do: verb } = operation.description as QuorumRequest
  const isGet = verb === 'get' && didOperationSucceed(operation)
  const invoked = world.operations.length
  return isGet ? { invoked, get: checkGet(operation, world.operations) } : { invoked }
}

/** Searching a shorter list of operations is cheaper than indexing it. */
const MIN_INDEXED_OPERATIONS = 64

/**
 * Returns the puts to a get's key. In a long run, it omits the puts that were superseded before the get started, if the
 * get returned a value that is at least as recent as all of them. Such puts cannot change the get's verdict.
 */
function findPutsRelevantToGet(get: UserOperation, operations: readonly UserOperation[]): UserOperation[] {
  const { key } = get.description as QuorumRequest
  if (operations.length < MIN_INDEXED_OPERATIONS)
    return operations.filter(({ description }) => {
      const request = description as QuorumRequest
      return request.do === 'put' && request.key === key
    })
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
    const source = recent.find((put) => isSamePut(versionWrittenByPut(put), version))
    if (source === undefined) return false
    // With vector clocks, the verdict does not depend on the real-time order of the puts.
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
  isSamePut(versionWrittenByPut(put), version) && (put.description as QuorumRequest & { do: 'put' }).value === value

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
  if (copy === null) return [...completed]
  const source = puts.find((put) => isSamePut(versionWrittenByPut(put), copy.version))
  if (source === undefined) return [...completed]
  // If the put that wrote the returned value never succeeded, it may have taken effect after all the others. Then the
  // get missed nothing.
  return didOperationSucceed(source) ? completed.filter((put) => isBefore(source, put)) : []
}

/**
 * Returns a get's result as the single value of a register. Of several siblings, returns the one that was put last in
 * real time. Null means NIL.
 */
export function singleValueOfReadResult(
  copy: ReplicaValue | null,
  operations: readonly UserOperation[],
): string | null {
  const versions = listVersions(copy)
  if (versions.length <= 1) return copy?.value ?? null
  const last = operations.findLast(
    (operation) =>
      (operation.description as QuorumRequest).do === 'put' &&
      versions.some(({ version }) => isSamePut(version, versionWrittenByPut(operation))),
  )
  return (last?.description as Extract<QuorumRequest, { do: 'put' }> | undefined)?.value ?? null
}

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
  const latest: UserOperation[] = []
  for (const put of puts) {
    if (latest.some((other) => supersedes(other, put))) continue
    const left = latest.filter((other) => !supersedes(put, other))
    latest.splice(0, latest.length, ...left, put)
  }
  return latest
}

export function didOperationSucceed({ result }: Pick<UserOperation, 'result'>): boolean {
  return (result as QuorumPutResult | QuorumGetResult | undefined)?.status === 'ok'
}

/** Whether `a` had returned when `b` was invoked. */
function isBefore(a: UserOperation, b: UserOperation): boolean {
  const judgement = a.judgement as QuorumOperationVerdict | undefined
  return judgement !== undefined && judgement.invoked < b.id
}

/** Returns the version that the leader assigned to a put, or else the version that its client assigned. */
export const versionWrittenByPut = (put: UserOperation): WriteVersion =>
  (put.result as QuorumPutResult | undefined)?.version ?? (put.description as QuorumRequest & { do: 'put' }).version

/** Returns the request of the put that created a version. */
export function findPutByVersion(
  version: WriteVersion | null,
  operations: readonly UserOperation[],
): (QuorumRequest & { do: 'put' }) | undefined {
  const put = operations.find(
    (operation) =>
      version !== null &&
      (operation.description as QuorumRequest).do === 'put' &&
      isSamePut(versionWrittenByPut(operation), version),
  )
  return put?.description as (QuorumRequest & { do: 'put' }) | undefined
}

/** Returns the put with the newest version. */
export function findNewestPut(puts: readonly UserOperation[]): UserOperation | undefined {
  return puts.reduce<UserOperation | undefined>(
    (best, put) =>
      best === undefined || compareVersions(versionWrittenByPut(put), versionWrittenByPut(best)) > 0 ? put : best,
    undefined,
  )
}
