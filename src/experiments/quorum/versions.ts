import type { RandomStream } from '../../engine/kernel/random.ts'
import { quorumMissProbability } from '../../protocols/quorum/subsets.ts'
import type { Sizes } from './wars.ts'

const TURN = 10_000

/**
 * Returns the probability that a get returns one of the last k versions: 1 − miss^k (Bailis et al. 2012, section 3.1).
 */
export function withinVersions({ n, w, r }: Sizes, k: number): number {
  return 1 - quorumMissProbability(n, w, r) ** k
}

/**
 * Draws `drawn` of n replicas at random, and returns whether they miss all of `others` given replicas. It stops at the
 * first hit. Until then, each draw is uniform over the remaining replicas.
 */
export function drawMisses(n: number, drawn: number, others: number, dice: RandomStream): boolean {
  for (let i = 0; i < drawn; i++) if (dice.below(n - i) < others) return false
  return true
}

/**
 * Simulates the fraction of gets that return one of the last 1, 2, … `maxVersions` versions. Each version was written
 * to its own random write quorum.
 */
export async function simulateVersions(
  { n, w, r }: Sizes,
  most: number,
  gets: number,
  dice: RandomStream,
  rest: (share: number) => Promise<void>,
): Promise<number[]> {
  const foundAt = Array.from({ length: most }, () => 0)
  for (let get = 0; get < gets; get++) {
    let behind = 0
    while (behind < most && drawMisses(n, w, r, dice)) behind++
    if (behind < most) foundAt[behind] = (foundAt[behind] as number) + 1
    if (get % TURN === 0) await rest(get / gets)
  }
  let found = 0
  return foundAt.map((count) => {
    found += count
    return found / gets
  })
}
