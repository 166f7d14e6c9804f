/**
 * A vector clock. For each writer, it counts the puts of that writer that this version includes or replaces (Dynamo
 * 2007, section 4.4).
 */
type QuorumVectorClock = Readonly<Record<string, number>>

/**
 * Identifies the put that wrote a value. Versions are ordered by timestamp, with the writer and the sequence number as
 * tie-breakers.
 */
export interface WriteVersion {
  /** The time of the put on the writer's clock, which may be skewed. */
  readonly timestamp_us: number
  readonly writer: string
  /** The sequence number of the put at its writer, starting at 1. */
  readonly seq: number
  /** The puts that the writer had seen, including this put. Only with vector clocks. */
  readonly clock?: QuorumVectorClock
  /** The leader's term. `index` is the put's position in the leader's order. Only in the leader scheme. */
  readonly term?: number
  readonly index?: number
}

export interface VersionedValue {
  readonly value: string
  readonly version: WriteVersion
}

/**
 * The data that a replica stores for a key: the newest version and, with vector clocks, its concurrent siblings. The
 * version with the newest timestamp comes first, so `value` is the last-write-wins value.
 */
export interface ReplicaValue extends VersionedValue {
  /** The other concurrent versions, newest first. Absent if there are none. */
  readonly siblings?: readonly VersionedValue[]
}

export interface KeyWithReplicaValue {
  readonly key: string
  readonly copy: ReplicaValue
}

/** A replica's value for a key. Null or undefined means NIL: the replica has no value. */
export type ReplicaValueOrNil = ReplicaValue | null | undefined

/**
 * Returns a positive number if `a` is newer than `b`. This is a total order: different puts never have equal versions.
 */
export function compareVersions(a: WriteVersion, b: WriteVersion): number {
  return (
    (a.term ?? 0) - (b.term ?? 0) ||
    (a.index ?? 0) - (b.index ?? 0) ||
    a.timestamp_us - b.timestamp_us ||
    compareText(a.writer, b.writer) ||
    a.seq - b.seq
  )
}

/**
 * Whether version `a` replaces version `b`. With timestamps, `a` must be newer. With vector clocks, the writer of `a`
 * must have seen `b`.
 */
export function versionSupersedes(a: WriteVersion, b: WriteVersion): boolean {
  if (a.clock === undefined || b.clock === undefined) return compareVersions(a, b) > 0
  return !isSamePut(a, b) && clockDescendsFrom(a.clock, b.clock)
}

/** Whether both versions come from the same put. */
export function isSamePut(a: WriteVersion, b: WriteVersion): boolean {
  return a.writer === b.writer && a.seq === b.seq
}

function clockDescendsFrom(a: QuorumVectorClock, b: QuorumVectorClock): boolean {
  return Object.entries(b).every(([writer, count]) => (a[writer] ?? 0) >= count)
}

/** Returns the versions of a stored value, newest first. There are several only if it has siblings. */
export function listVersions(copy: ReplicaValueOrNil): readonly VersionedValue[] {
  return copy ? [copy, ...(copy.siblings ?? [])] : []
}

/** Returns the values of all siblings, newest first. Empty for NIL. */
export function listSiblingValues(copy: ReplicaValueOrNil): string[] {
  return listVersions(copy).map(({ value }) => value)
}

/** Whether a stored value contains the version or a version that supersedes it. */
export function hasVersionOrNewer(copy: ReplicaValueOrNil, version: WriteVersion): boolean {
  return listVersions(copy).some((held) => isSameOrNewer(held.version, version))
}

const isSameOrNewer = (a: WriteVersion, b: WriteVersion): boolean => isSamePut(a, b) || versionSupersedes(a, b)

/**
 * Whether `copy` contains every version that `other` contains. Only the identical version counts, not a newer one that
 * replaces it.
 */
export function includesAllVersions(copy: ReplicaValueOrNil, other: ReplicaValueOrNil): boolean {
  return listVersions(other).every(({ version }) => listVersions(copy).some((held) => isSamePut(held.version, version)))
}

/**
 * Whether the value `copy` has a version that the value `than` neither contains nor supersedes. Any value is newer than
 * NIL (no value).
 */
export function hasNewerVersion(copy: ReplicaValue, than: ReplicaValueOrNil): boolean {
  return listVersions(copy).some(({ version }) => !hasVersionOrNewer(than, version))
}

export function haveSameVersions(a: ReplicaValueOrNil, b: ReplicaValueOrNil): boolean {
  return listVersions(a).length === listVersions(b).length && includesAllVersions(b, a)
}

/**
 * Merges stored values and keeps the versions that are not superseded. Returns null if all are NIL. The result shares
 * no objects with the input.
 */
export function mergeNewestVersions(copies: readonly ReplicaValueOrNil[]): ReplicaValue | null {
  let latest: VersionedValue[] = []
  for (const one of copies.flatMap(listVersions)) {
    if (latest.some(({ version }) => isSameOrNewer(version, one.version))) continue
    latest = [...latest.filter(({ version }) => !versionSupersedes(one.version, version)), one]
  }
  latest.sort((a, b) => compareVersions(b.version, a.version))
  const [first, ...siblings] = latest.map(cloneVersionedValue)
  if (first === undefined) return null
  return siblings.length === 0 ? first : { ...first, siblings }
}

/** Returns a deep copy, so that messages and node states share no objects. */
export function cloneReplicaValue(copy: ReplicaValue): ReplicaValue {
  const own = cloneVersionedValue(copy)
  return copy.siblings === undefined ? own : { ...own, siblings: copy.siblings.map(cloneVersionedValue) }
}

function cloneVersionedValue({ value, version }: VersionedValue): VersionedValue {
  const { clock } = version
  return { value, version: clock === undefined ? { ...version } : { ...version, clock: { ...clock } } }
}

/**
 * Returns the element-wise maximum of the clocks. In Dynamo, a get returns this clock as its "context", and the
 * client's next put builds on it.
 */
export function mergeVectorClocks(clocks: readonly (QuorumVectorClock | undefined)[]): Record<string, number> {
  const all: Record<string, number> = {}
  for (const clock of clocks) {
    for (const [writer, count] of Object.entries(clock ?? {})) all[writer] = Math.max(all[writer] ?? 0, count)
  }
  return Object.fromEntries(entriesByWriter(all))
}

const entriesByWriter = (clock: QuorumVectorClock) => Object.entries(clock).sort(([a], [b]) => compareText(a, b))

/** Formats a vector clock as in the Dynamo paper: "[alice 2, bob 1]". */
export function formatVectorClock(clock: QuorumVectorClock): string {
  const entries = entriesByWriter(clock)
  return `[${entries.map(([writer, count]) => `${writer} ${count}`).join(', ')}]`
}

/** Compares by code units, so that the order is the same in every locale. */
function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0
}
