import type { RandomStream } from '../../engine/kernel/random.ts'
import { listSubsetsAsBitMasks } from '../../protocols/quorum/combinatorics.ts'
import type { YieldToEventLoop } from '../experiment.ts'
import { doesRandomQuorumMiss } from './versionStaleness.ts'

const TRIALS_PER_YIELD = 10_000
/** The limit for the number of random draws in one stepwise simulation. */
const MAX_DRAWS = 20_000_000

/**
 * Enumerates all pairs of a write quorum and a read quorum, and counts those in which the read misses every replica
 * that still has the write. The first `lost` replicas of each write quorum have lost the write. The count is the same
 * for any other choice of replicas.
 */
export function countStaleQuorumPairs(n: number, w: number, r: number, lost: number): number {
  const readQuorums = listSubsetsAsBitMasks(n, r)
  let stale = 0
  for (const write of listSubsetsAsBitMasks(n, w)) {
    let held = write
    for (let i = 0; i < lost; i++) held &= held - 1
    for (const read of readQuorums) if ((held & read) === 0) stale++
  }
  return stale
}

/** Draws `trials` random read quorums, and returns how many of them miss all `held` replicas that have the write. */
export async function simulateQuorumMisses(
  n: number,
  held: number,
  r: number,
  trials: number,
  random: RandomStream,
  yieldControl: YieldToEventLoop,
): Promise<number> {
  let misses = 0
  for (let trial = 0; trial < trials; trial++) {
    if (doesRandomQuorumMiss(n, r, held, random)) misses++
    if (trial % TRIALS_PER_YIELD === 0) await yieldControl(trial / trials)
  }
  return misses
}

/**
 * Estimates the probability that a read quorum misses all `held` replicas that have the write, even if that is very
 * rare. The quorum is drawn one replica at a time. Each step is simulated separately, given that all earlier steps
 * missed, and the estimate is the product of the miss rates. `error` is its standard error.
 */
export async function estimateRareMissProbability(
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
    const misses = await simulateQuorumMisses(n - read, held, 1, draws, random, (share) =>
      yieldControl((read + share) / r),
    )
    if (misses === 0) return { probability: 0, error: 0 }
    const share = misses / draws
    probability *= share
    relativeVariance += (1 - share) / misses
  }
  return { probability, error: probability * Math.sqrt(relativeVariance) }
}
