import type { RandomStream } from '../../engine/kernel/random.ts'

/**
 * A long computation yields after this many random numbers or keys, so that its caller can keep the page responsive.
 */
export const ITEMS_BETWEEN_GENERATOR_YIELDS = 1024

/** Draws `count` distinct integers below `size`. `count` must be at most `size`. */
export function pickDistinctRandomIntegers(count: number, size: number, random: RandomStream): Set<number> {
  return runGeneratorToCompletion(pickDistinctIntegersPausably(count, size, random))
}

export function* pickDistinctIntegersPausably(
  count: number,
  size: number,
  random: RandomStream,
): Generator<undefined, Set<number>> {
  const drawn = new Set<number>()
  // Floyd's algorithm needs exactly `count` draws, even if `count` is close to `size`.
  for (let limit = size - count; limit < size; limit++) {
    const candidate = random.below(limit + 1)
    drawn.add(drawn.has(candidate) ? limit : candidate)
    if (drawn.size % ITEMS_BETWEEN_GENERATOR_YIELDS === 0) yield
  }
  return drawn
}

/** Runs a generator to completion without pausing, and returns its result. */
export function runGeneratorToCompletion<T>(generator: Generator<undefined, T>): T {
  for (;;) {
    const { done, value } = generator.next()
    if (done) return value
  }
}
