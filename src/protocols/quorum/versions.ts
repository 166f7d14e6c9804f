/** How many puts of each writer a version has seen (vector clock, Dynamo 2007, section 4.4). */
export type Clock = Readonly<Record<string, number>>

/** Which put wrote a value: by the writer's clock, and by more where two clocks agree. */
export interface Version {
  /** The writer's clock at the put; its clock may be wrong. */
  readonly timestamp_us: number
  readonly writer: string
  /** Which put of its writer, counted from 1. */
  readonly seq: number
  /** Only with vector clocks: the puts that the writer had seen, and this one. */
  readonly clock?: Clock
  /** Only with a leader: the leader's term, and the place in its order that it gave the put. */
  readonly term?: number
  readonly index?: number
}

/** A value with its version. */
export interface Written {
  readonly value: string
  readonly version: Version
}

/**
 * What replicas store under a key and answer: the newest version. With vector clocks, versions that do not know of
 * each other stand beside it; the newest by timestamp comes first, so that `value` is what the last writer wrote.
 */
export interface Copy extends Written {
  /** The other concurrent versions, newest first; absent where there are none. */
  readonly siblings?: readonly Written[]
}

type Maybe = Copy | null | undefined

/** Positive when `a` is newer than `b`. A total order: different puts never have equal versions. */
export function compareVersions(a: Version, b: Version): number {
  return (
    (a.term ?? 0) - (b.term ?? 0) ||
    (a.index ?? 0) - (b.index ?? 0) ||
    a.timestamp_us - b.timestamp_us ||
    compareText(a.writer, b.writer) ||
    a.seq - b.seq
  )
}

/** Whether `a` takes the place of `b`: it is newer, or with vector clocks it has seen `b`. */
export function supersedes(a: Version, b: Version): boolean {
  if (a.clock === undefined || b.clock === undefined) return compareVersions(a, b) > 0
  return !isSamePut(a, b) && hasSeen(a.clock, b.clock)
}

/** Whether both are the version of one put. */
export function isSamePut(a: Version, b: Version): boolean {
  return a.writer === b.writer && a.seq === b.seq
}

function hasSeen(a: Clock, b: Clock): boolean {
  return Object.entries(b).every(([writer, count]) => (a[writer] ?? 0) >= count)
}

/** A copy's versions, newest first: one, but for siblings. */
export function versionsIn(copy: Maybe): readonly Written[] {
  return copy === null || copy === undefined ? [] : [copy, ...(copy.siblings ?? [])]
}

/** The values of a copy, newest first; none for NIL. */
export function valuesIn(copy: Maybe): string[] {
  return versionsIn(copy).map(({ value }) => value)
}

/** Whether a copy holds a version, or one that takes its place. */
export function covers(copy: Maybe, version: Version): boolean {
  return versionsIn(copy).some((held) => isSamePut(held.version, version) || supersedes(held.version, version))
}

/** Whether a copy holds each version of another one itself, not only one that takes its place. */
export function includes(copy: Maybe, other: Copy): boolean {
  return versionsIn(other).every(({ version }) => versionsIn(copy).some((held) => isSamePut(held.version, version)))
}

/** Whether `copy` holds something that `than` does not know; anything is newer than NIL. */
export function isNewer(copy: Copy, than: Maybe): boolean {
  return versionsIn(copy).some(({ version }) => !covers(than, version))
}

/** Whether two copies hold the same versions. */
export function isSameCopy(a: Maybe, b: Maybe): boolean {
  const [left, right] = [versionsIn(a), versionsIn(b)]
  return (
    left.length === right.length &&
    left.every(({ version }) => right.some((other) => isSamePut(version, other.version)))
  )
}

/** What is newest in some copies, siblings included; `null` when all are NIL. Shares no object with them. */
export function newest(copies: readonly Maybe[]): Copy | null {
  const latest: Written[] = []
  for (const one of copies.flatMap(versionsIn)) {
    const isOld = latest.some(({ version }) => isSamePut(version, one.version) || supersedes(version, one.version))
    if (isOld) continue
    const left = latest.filter(({ version }) => !supersedes(one.version, version))
    latest.splice(0, latest.length, ...left, one)
  }
  latest.sort((a, b) => compareVersions(b.version, a.version))
  const [first, ...siblings] = latest.map(ownWritten)
  if (first === undefined) return null
  return siblings.length === 0 ? first : { ...first, siblings }
}

/** A copy of its own, so that messages and states share nothing. */
export function duplicate(copy: Copy): Copy {
  const own = ownWritten(copy)
  return copy.siblings === undefined ? own : { ...own, siblings: copy.siblings.map(ownWritten) }
}

function ownWritten({ value, version }: Written): Written {
  const { clock } = version
  return { value, version: clock === undefined ? { ...version } : { ...version, clock: { ...clock } } }
}

/** The clock that has seen what all of them have seen: the context of Dynamo's get. */
export function joined(clocks: readonly (Clock | undefined)[]): Record<string, number> {
  const all: Record<string, number> = {}
  for (const clock of clocks) {
    for (const [writer, count] of Object.entries(clock ?? {})) all[writer] = Math.max(all[writer] ?? 0, count)
  }
  return Object.fromEntries(Object.entries(all).sort(([a], [b]) => compareText(a, b)))
}

/** "[alice 2, bob 1]": a clock as the paper writes it. */
export function clockText(clock: Clock): string {
  const entries = Object.entries(clock).sort(([a], [b]) => compareText(a, b))
  return `[${entries.map(([writer, count]) => `${writer} ${count}`).join(', ')}]`
}

/** By code units: the same order on every machine. */
function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}
