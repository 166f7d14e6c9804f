import { cumsum } from 'd3-array'
import type { RandomStream } from '../../engine/kernel/random.ts'
import { probabilityOfDisjointQuorums } from '../../protocols/quorum/combinatorics.ts'
import type { YieldToEventLoop } from '../experiment.ts'
import type { ReplicaCountAndQuorumSizes } from './wars.ts'

const TRIALS_PER_YIELD = 10_000

/**
 * Returns the probability that a get returns one of the last k versions (Bailis et al. 2012, section 3.1). The get
 * fails to do so only if its read quorum misses all k write quorums.
 */
export function probabilityOfReadWithinKVersions({ n, w, r }: ReplicaCountAndQuorumSizes, k: number): number {
  return 1 - probabilityOfDisjointQuorums(n, w, r) ** k
}

/**
 * Draws a random quorum of `drawn` out of n replicas. Returns true if it has no replica in common with another, fixed
 * quorum of size `others`.
 */
export function drawQuorumAndCheckIfDisjoint(n: number, drawn: number, others: number, random: RandomStream): boolean {
  for (let i = 0; i < drawn; i++) if (random.below(n - i) < others) return false
  return true
}

/**
 * Simulates the fraction of gets that return one of the last 1, 2, … `maxVersions` versions. Each version was written
 * to its own random write quorum.
 */
export async function simulateVersionStaleness(
  { n, w, r }: ReplicaCountAndQuorumSizes,
  maxVersions: number,
  gets: number,
  random: RandomStream,
  yieldControl: YieldToEventLoop,
): Promise<number[]> {
  const foundAt = Array<number>(maxVersions).fill(0)
  for (let get = 0; get < gets; get++) {
    let behind = 0
    while (behind < maxVersions && drawQuorumAndCheckIfDisjoint(n, w, r, random)) behind++
    if (behind < maxVersions) foundAt[behind] = (foundAt[behind] as number) + 1
    if (get % TRIALS_PER_YIELD === 0) await yieldControl(get / gets)
  }
  return Array.from(cumsum(foundAt), (found) => found / gets)
}
