/**
 * C(n, k): exact for n ≤ 50, where every step stays below 2^53; beyond that to about 12 digits, up to the greatest n of
 * the lab's tools (500).
 */
export function choose(n: number, k: number): number {
  if (k < 0 || k > n) return 0
  let count = 1
  for (let i = 1; i <= Math.min(k, n - k); i++) count = (count * (n - i + 1)) / i
  return Math.round(count)
}

/** Pairs of a write set and a read set, and those of them that have no replica in common. */
export interface SetPairs {
  readonly pairs: number
  readonly apart: number
}

/** Counts every write set against every read set, one by one; for n ≤ 7, where it takes no time. */
export function countPairs(n: number, w: number, r: number): SetPairs {
  const writeSets = subsetsOf(n, w)
  const readSets = subsetsOf(n, r)
  let apart = 0
  for (const write of writeSets) for (const read of readSets) if ((write & read) === 0) apart++
  return { pairs: writeSets.length * readSets.length, apart }
}

/** The subsets of n replicas that have `size` members, as bits. */
export function subsetsOf(n: number, size: number): number[] {
  return Array.from({ length: 2 ** n }, (_, bits) => bits).filter((bits) => members(bits) === size)
}

function members(bits: number): number {
  let count = 0
  for (let rest = bits; rest > 0; rest &= rest - 1) count++
  return count
}

/**
 * The chance that a read set misses the write set of the last put, when each set of R replicas is equally
 * likely and no late write arrives: C(N − W, R) / C(N, R) (Bailis et al. 2012, section 3.1).
 */
export function missProbability(n: number, w: number, r: number): number {
  return choose(n - w, r) / choose(n, r)
}

/** How many replicas may be down while an operation that waits for `need` of n replies still returns. */
export function survives(n: number, need: number): number {
  return n - need
}

/** The members of a set given as bits, by their indices. */
export function membersOf(bits: number): number[] {
  return Array.from({ length: 32 - Math.clz32(bits) }, (_, i) => i).filter((i) => (bits & (1 << i)) !== 0)
}

/** Write sets against read sets, when each write set has lost copies. Sets are bits. */
export interface SetMatrix {
  readonly writeSets: readonly number[]
  /** What each write set holds still. */
  readonly held: readonly number[]
  readonly readSets: readonly number[]
  /** Pairs whose read set meets no copy that is left. */
  readonly stale: number
}

/**
 * Every write set against every read set, for n ≤ 7. The last `lost` members of each write set have lost their copies;
 * which ones makes no difference to the number of stale pairs.
 */
export function setMatrix(n: number, w: number, r: number, lost: number): SetMatrix {
  const writeSets = subsetsOf(n, w)
  const readSets = subsetsOf(n, r)
  const held = writeSets.map((bits) => withoutLast(bits, lost))
  const stale = held.reduce((sum, copies) => sum + readSets.filter((read) => (copies & read) === 0).length, 0)
  return { writeSets, held, readSets, stale }
}

/** A set without its last `count` members. */
export function withoutLast(bits: number, count: number): number {
  let rest = bits
  for (let i = 0; i < count && rest > 0; i++) rest ^= 1 << (31 - Math.clz32(rest))
  return rest
}

/**
 * The chance that a read set misses the last put when `lost` of its W copies are gone: C(N − W + k, R) / C(N, R).
 * It is the worst that the loss of so many replicas can do.
 */
export function missAfterLosses(n: number, w: number, r: number, lost: number): number {
  return missProbability(n, w - lost, r)
}

/** The same when any `lost` of the N replicas are as likely to lose what they hold: the mean over all choices of them. */
export function meanMissAfterLosses(n: number, w: number, r: number, lost: number): number {
  let mean = 0
  for (let hit = Math.max(0, lost - (n - w)); hit <= Math.min(w, lost); hit++) {
    mean += ((choose(w, hit) * choose(n - w, lost - hit)) / choose(n, lost)) * missAfterLosses(n, w, r, hit)
  }
  return mean
}
