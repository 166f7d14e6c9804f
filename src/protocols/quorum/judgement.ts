import type { Operation, World } from '../../engine/kernel/world.ts'
import type { Asked, GetResult, PutResult } from './messages.ts'
import { type Copy, compareVersions, covers, isSamePut, supersedes, type Version, versionsIn } from './versions.ts'

/** What is remembered of every operation that returns. */
export interface Judgement {
  /**
   * How many operations had been invoked by then: those with a greater number came after it, even where the
   * times are equal.
   */
  readonly invoked: number
  /** Only of a get that returned ok. */
  readonly get?: GetJudgement
}

/** What is true of the answer of a get, judged when it returns. */
export interface GetJudgement {
  /**
   * The newest version among the puts that the get has missed; where it has missed none, among those that had returned
   * ok before it was invoked. `null`: none had.
   */
  readonly newest: Version | null
  /** Whether no put that had returned ok before the get was invoked came after that of its answer. */
  readonly fresh: boolean
  /** Whether a replica that answered had acked that put. True where there is no such put. */
  readonly overlaps: boolean
  /** Whether its value is that of a put that was invoked before. NIL always is. */
  readonly known: boolean
}

export function judge(operation: Operation, world: World<unknown>): Judgement {
  const { do: verb } = operation.description as Asked
  const isGet = verb === 'get' && returnedOk(operation)
  const invoked = world.operations.length
  return isGet ? { invoked, get: judgeGet(operation, world.operations) } : { invoked }
}

/** Judges the answer of a get against the puts of its key. */
function judgeGet(operation: Operation, operations: readonly Operation[]): GetJudgement {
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
 * The puts that began when that of the answer had returned: by true time, because a clock may be wrong and a version with
 * it. Of puts that ran beside it, either may be the last one (regular register, Lamport 1986).
 */
function overtaken(done: readonly Operation[], puts: readonly Operation[], copy: Copy | null): Operation[] {
  if (copy === null) return [...done]
  const source = puts.find((put) => isSamePut(versionOf(put), copy.version))
  if (source === undefined) return [...done]
  // One that did not return ok may take effect at any time.
  return returnedOk(source) ? done.filter((put) => isBefore(source, put)) : []
}

/**
 * The value of a get as a history of registers has it, which knows no siblings: of these the one that was put last, by
 * true time. `null`: NIL.
 */
export function registerValue(copy: Copy | null, operations: readonly Operation[]): string | null {
  const versions = versionsIn(copy)
  if (versions.length <= 1) return copy?.value ?? null
  const last = operations.findLast(
    (one) =>
      (one.description as Asked).do === 'put' && versions.some(({ version }) => isSamePut(version, versionOf(one))),
  )
  return (last?.description as Extract<Asked, { do: 'put' }> | undefined)?.value ?? null
}

/** The puts that no other one supersedes: one, but for concurrent ones with vector clocks. */
export function latestPuts(puts: readonly Operation[]): Operation[] {
  const latest: Operation[] = []
  for (const put of puts) {
    const version = versionOf(put)
    if (latest.some((other) => supersedes(versionOf(other), version))) continue
    const left = latest.filter((other) => !supersedes(version, versionOf(other)))
    latest.splice(0, latest.length, ...left, put)
  }
  return latest
}

/** Whether an operation has returned ok. */
export function returnedOk({ result }: Pick<Operation, 'result'>): boolean {
  return (result as PutResult | GetResult | undefined)?.status === 'ok'
}

/** Whether `a` had returned when `b` was invoked. */
function isBefore(a: Operation, b: Operation): boolean {
  const judgement = a.judgement as Judgement | undefined
  return judgement !== undefined && judgement.invoked < b.id
}

/** The version of a put: that which its leader gave it, else that of its client. */
export const versionOf = (put: Operation): Version =>
  (put.result as PutResult | undefined)?.version ?? (put.description as Asked & { do: 'put' }).version

/** What was asked with the put of a version. */
export function putOf(version: Version | null, operations: readonly Operation[]): (Asked & { do: 'put' }) | undefined {
  const put = operations.find(
    (one) => version !== null && (one.description as Asked).do === 'put' && isSamePut(versionOf(one), version),
  )
  return put?.description as (Asked & { do: 'put' }) | undefined
}

/** The put with the newest version. */
export function newestPut(puts: readonly Operation[]): Operation | undefined {
  return puts.reduce<Operation | undefined>(
    (best, put) => (best === undefined || compareVersions(versionOf(put), versionOf(best)) > 0 ? put : best),
    undefined,
  )
}
