import type { UserOperation, World } from '../../engine/kernel/world.ts'
import type { Asked, GetResult, PutResult } from './messages.ts'
import { type Copy, compareVersions, covers, isSamePut, supersedes, type Version, versionsIn } from './versions.ts'

/** The facts that are recorded when an operation returns. */
export interface Judgement {
  /**
   * The number of operations that had been invoked at the return. Operations with a higher id started later, even if
   * the timestamps are equal.
   */
  readonly invoked: number
  /** Present only for a get that returned ok. */
  readonly get?: GetJudgement
}

/** The checks on a get's result, evaluated when it returns. */
export interface GetJudgement {
  /**
   * The newest version among the puts that the get missed. If it missed none, the newest version among the puts that
   * returned ok before the get started. Null if there is no such put.
   */
  readonly newest: Version | null
  /** Whether the result is up to date: no later put returned ok before the get started. */
  readonly fresh: boolean
  /** Whether one of the responding replicas had acknowledged the put of `newest`. True if there is no such put. */
  readonly overlaps: boolean
  /** Whether the value was written by a put that had already started. Always true for NIL. */
  readonly known: boolean
}

export function judge(operation: UserOperation, world: World<unknown>): Judgement {
  const { do: verb } = operation.description as Asked
  const isGet = verb === 'get' && returnedOk(operation)
  const invoked = world.operations.length
  return isGet ? { invoked, get: judgeGet(operation, world.operations) } : { invoked }
}

/** Checks the result of a get against the puts to its key. */
function judgeGet(operation: UserOperation, operations: readonly UserOperation[]): GetJudgement {
  const { key } = operation.description as Asked
  const { answers, copy } = operation.result as GetResult
  const puts = operations.filter(({ description }) => {
    const asked = description as Asked
    return asked.do === 'put' && asked.key === key
  })
  const done = puts.filter((put) => returnedOk(put) && isBefore(put, operation))
  const before = latestPuts(done)
  const byClock = done.some((put) => versionOf(put).clock !== undefined)
  const missed = byClock ? before.filter((put) => !covers(copy, versionOf(put))) : overtaken(done, puts, copy)
  const last = newestPut(missed) ?? newestPut(before)
  const acks = (last?.result as PutResult | undefined)?.acks
  return {
    newest: last === undefined ? null : versionOf(last),
    fresh: missed.length === 0,
    overlaps: acks === undefined || answers.some(({ from }) => acks.includes(from)),
    known: versionsIn(copy).every(({ version }) => puts.some((put) => isSamePut(versionOf(put), version))),
  }
}

/**
 * Returns the completed puts that started after the put of the get's result had returned. Compares real time, because
 * clock skew can make versions wrong. Of two concurrent puts, either may count as the last (regular register, Lamport
 * 1986).
 */
function overtaken(done: readonly UserOperation[], puts: readonly UserOperation[], copy: Copy | null): UserOperation[] {
  if (copy === null) return [...done]
  const source = puts.find((put) => isSamePut(versionOf(put), copy.version))
  if (source === undefined) return [...done]
  // A put that did not return ok may take effect at any later time.
  return returnedOk(source) ? done.filter((put) => isBefore(source, put)) : []
}

/**
 * Returns a get's result as the single value of a register. Of several siblings, returns the one that was put last in
 * real time. Null means NIL.
 */
export function registerValue(copy: Copy | null, operations: readonly UserOperation[]): string | null {
  const versions = versionsIn(copy)
  if (versions.length <= 1) return copy?.value ?? null
  const last = operations.findLast(
    (one) =>
      (one.description as Asked).do === 'put' && versions.some(({ version }) => isSamePut(version, versionOf(one))),
  )
  return (last?.description as Extract<Asked, { do: 'put' }> | undefined)?.value ?? null
}

/**
 * Returns the puts that no other put supersedes. There are several only if vector clocks show them to be concurrent.
 */
export function latestPuts(puts: readonly UserOperation[]): UserOperation[] {
  const latest: UserOperation[] = []
  for (const put of puts) {
    const version = versionOf(put)
    if (latest.some((other) => supersedes(versionOf(other), version))) continue
    const left = latest.filter((other) => !supersedes(version, versionOf(other)))
    latest.splice(0, latest.length, ...left, put)
  }
  return latest
}

export function returnedOk({ result }: Pick<UserOperation, 'result'>): boolean {
  return (result as PutResult | GetResult | undefined)?.status === 'ok'
}

/** Whether `a` had returned when `b` was invoked. */
function isBefore(a: UserOperation, b: UserOperation): boolean {
  const judgement = a.judgement as Judgement | undefined
  return judgement !== undefined && judgement.invoked < b.id
}

/** Returns the version that the leader assigned to a put, or else the version that its client assigned. */
export const versionOf = (put: UserOperation): Version =>
  (put.result as PutResult | undefined)?.version ?? (put.description as Asked & { do: 'put' }).version

/** Returns the request of the put that created a version. */
export function putOf(
  version: Version | null,
  operations: readonly UserOperation[],
): (Asked & { do: 'put' }) | undefined {
  const put = operations.find(
    (one) => version !== null && (one.description as Asked).do === 'put' && isSamePut(versionOf(one), version),
  )
  return put?.description as (Asked & { do: 'put' }) | undefined
}

/** Returns the put with the newest version. */
export function newestPut(puts: readonly UserOperation[]): UserOperation | undefined {
  return puts.reduce<UserOperation | undefined>(
    (best, put) => (best === undefined || compareVersions(versionOf(put), versionOf(best)) > 0 ? put : best),
    undefined,
  )
}
