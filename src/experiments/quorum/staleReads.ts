import type { RandomStream } from '../../engine/kernel/random.ts'
import { listSubsetsAsBitMasks } from '../../protocols/quorum/combinatorics.ts'
import type { YieldToEventLoop } from '../experiment.ts'
import { drawQuorumAndCheckIfDisjoint } from './versionStaleness.ts'

const TRIALS_PER_YIELD = 10_000
/** The maximum number of random draws in one call of `estimateRareStaleReadProbability`. */
const MAX_DRAWS = 20_000_000

/**
 * Counts the pairs of a write quorum and a read quorum that give a stale read, by trying all pairs. In each write
 * quorum, `lost` replicas have lost the write. A read is stale if its quorum contains no replica that still has the
 * write.
 *
 * The code lets the first `lost` replicas lose the write. By symmetry, any other choice would give the same count.
 */
export function countQuorumPairsWithStaleRead(n: number, w: number, r: number, lost: number): number {
  const readQuorums = listSubsetsAsBitMasks(n, r)
  let stale = 0
  for (const write of listSubsetsAsBitMasks(n, w)) {
    let held = write
    for (let i = 0; i < lost; i++) held &= held - 1
    for (const read of readQuorums) if ((held & read) === 0) stale++
  }
  return stale
}

/**
 * Draws `trials` random read quorums, and returns how many of them contain no replica with the latest write. `held` is
 * the number of replicas that have this write.
 */
export async function countStaleReadsInRandomTrials(
  n: number,
  held: number,
  r: number,
  trials: number,
  random: RandomStream,
  yieldControl: YieldToEventLoop,
): Promise<number> {
  let misses = 0
  for (let trial = 0; trial < trials; trial++) {
    if (drawQuorumAndCheckIfDisjoint(n, r, held, random)) misses++
    if (trial % TRIALS_PER_YIELD === 0) await yieldControl(trial / trials)
  }
  return misses
}

/**
 * Estimates the probability that a read quorum contains none of the `held` replicas that have the write. Drawing whole
 * quorums might never produce such a rare event. So this function runs a separate simulation for each of the quorum's r
 * members. Each simulation measures how often that member lacks the write, given that all earlier members lack it.
 *
 * The estimate is the product of these r fractions, and `error` is its standard error.
 */
export async function estimateRareStaleReadProbability(
  n: number,
  held: number,
  r: number,
  trials: number,
  random: RandomStream,
  yieldControl: YieldToEventLoop,
): Promise<{ readonly probability: number; readonly error: number }> {
  const draws = Math.min(trials, Math.floor(MAX_DRAWS / r))
  let probability = 1
  let relativeVariance = 0
  for (let read = 0; read < r; read++) {
    const misses = await countStaleReadsInRandomTrials(n - read, held, 1, draws, random, (share) =>
      yieldControl((read + share) / r),
    )
    if (misses === 0) return { probability: 0, error: 0 }
    const share = misses / draws
    probability *= share
    relativeVariance += (1 - share) / misses
  }
  return { probability, error: probability * Math.sqrt(relativeVariance) }
}
