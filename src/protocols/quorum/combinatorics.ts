import { inclusiveIntegerRange } from '../../engine/text/collections.ts'
import { sumOverItems } from '../collections.ts'

/**
 * Returns C(n, k). The result is exact for n ≤ 50, where every intermediate value stays below 2^53. Above that, it is
 * accurate to about 12 digits up to n = 500, the largest n in the lab's tools.
 */
export function binomialCoefficient(n: number, k: number): number {
  if (k < 0 || k > n) return 0
  let count = 1
  for (let i = 1; i <= Math.min(k, n - k); i++) count = (count * (n - i + 1)) / i
  return Math.round(count)
}

/** The number of pairs of a write quorum and a read quorum. `apart` counts the pairs that do not overlap. */
interface QuorumPairCounts {
  readonly pairs: number
  readonly apart: number
}

/** Counts the pairs by enumerating every write quorum and every read quorum. Intended for n ≤ 7, where this is fast. */
export function countQuorumPairs(n: number, w: number, r: number): QuorumPairCounts {
  const { writeSets, readSets, stale } = computeQuorumOverlapMatrix(n, w, r, 0)
  return { pairs: writeSets.length * readSets.length, apart: stale }
}

/** Returns all subsets of n replicas that have `size` members, as bit masks. */
export function listSubsetsAsBitMasks(n: number, size: number): number[] {
  return inclusiveIntegerRange(0, 2 ** n - 1).filter((bits) => bitMaskToIndices(bits).length === size)
}

/**
 * Returns the probability that a random read quorum does not overlap the write quorum of the last put. Of the C(N, R)
 * read quorums, C(N − W, R) contain only replicas that missed the put. This assumes that the put never reaches more
 * than W replicas (Bailis et al. 2012, section 3.1).
 */
export function probabilityOfDisjointQuorums(n: number, w: number, r: number): number {
  return binomialCoefficient(n - w, r) / binomialCoefficient(n, r)
}

/** Returns how many replicas can be down while an operation that waits for `need` of n replies still completes. */
export function countToleratedFailures(n: number, need: number): number {
  return n - need
}

/** Returns the indices of the set bits in a mask. */
export function bitMaskToIndices(bits: number): number[] {
  return inclusiveIntegerRange(0, 31 - Math.clz32(bits)).filter((i) => (bits & (1 << i)) !== 0)
}

/**
 * All write quorums and read quorums, after some replicas in each write quorum have lost the value. Quorums are bit
 * masks.
 */
export interface QuorumOverlapMatrix {
  readonly writeSets: readonly number[]
  /** For each write quorum, the replicas that still have the value. */
  readonly held: readonly number[]
  readonly readSets: readonly number[]
  /** The number of pairs in which the read quorum contains no replica that still has the value. */
  readonly stale: number
}

/**
 * Compares every write quorum with every read quorum, for n ≤ 7. In each write quorum, the last `lost` replicas have
 * lost the written value. Choosing other replicas would give the same number of stale reads.
 */
export function computeQuorumOverlapMatrix(n: number, w: number, r: number, lost: number): QuorumOverlapMatrix {
  const writeQuorums = listSubsetsAsBitMasks(n, w)
  const readQuorums = listSubsetsAsBitMasks(n, r)
  const held = writeQuorums.map((bits) => clearHighestBits(bits, lost))
  const stale = sumOverItems(held, (copies) => readQuorums.filter((read) => (copies & read) === 0).length)
  return { writeSets: writeQuorums, held, readSets: readQuorums, stale }
}

/** Removes the last `count` members from a set that is given as a bit mask. */
export function clearHighestBits(bits: number, count: number): number {
  let rest = bits
  for (let i = 0; i < count && rest > 0; i++) rest ^= 1 << (31 - Math.clz32(rest))
  return rest
}

/**
 * Returns the probability that a read misses the last put after `lost` replicas have lost their data. It assumes the
 * worst case, in which all of them were in the write quorum. Only W − lost replicas then still have the value.
 */
export function worstCaseStaleReadProbability(n: number, w: number, r: number, lost: number): number {
  return probabilityOfDisjointQuorums(n, w - lost, r)
}

/**
 * Returns the probability that a read misses the last put after `lost` replicas have lost their data. Unlike
 * `worstCaseStaleReadProbability`, it assumes that these replicas are chosen at random from all N.
 */
export function averageStaleReadProbability(n: number, w: number, r: number, lost: number): number {
  let mean = 0
  for (let hit = Math.max(0, lost - (n - w)); hit <= Math.min(w, lost); hit++) {
    mean +=
      ((binomialCoefficient(w, hit) * binomialCoefficient(n - w, lost - hit)) / binomialCoefficient(n, lost)) *
      worstCaseStaleReadProbability(n, w, r, hit)
  }
  return mean
}
