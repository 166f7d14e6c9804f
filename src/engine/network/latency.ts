import type { RandomStream } from '../kernel/random.ts'
import { type Microseconds, millisecondsToMicroseconds } from '../kernel/time.ts'

/** A distribution of one-way delays. All time parameters are in milliseconds. */
export type LatencyDistribution =
  number | SimpleDistribution | { readonly kind: 'mixture'; readonly parts: readonly LatencyPart[] }

type SimpleDistribution =
  | { readonly kind: 'uniform'; readonly min: number; readonly max: number }
  | { readonly kind: 'exponential'; readonly mean: number }
  | { readonly kind: 'pareto'; readonly xm: number; readonly alpha: number }

/** One component of a mixture. It is chosen with a probability proportional to its weight. */
type LatencyPart = SimpleDistribution & { readonly weight: number }

/** Every delay is capped at this value, because a heavy-tailed distribution is unbounded but virtual time is not. */
const MAX_DELAY_ms = 1e7

/** Draws delays from one distribution. A constant delay draws no random number. */
export type LatencySampler = (random: RandomStream) => Microseconds

export function createLatencySampler(latency: LatencyDistribution): LatencySampler {
  if (typeof latency === 'number') {
    const constant = millisecondsToMicroseconds(latency)
    return () => constant
  }
  const sample = createUnroundedDelaySampler(latency)
  return (random) => millisecondsToMicroseconds(Math.min(sample(random), MAX_DELAY_ms))
}

/** Returns a function that draws raw delays in milliseconds, without rounding or an upper limit. */
export function createUnroundedDelaySampler(latency: LatencyDistribution): (random: RandomStream) => number {
  if (typeof latency === 'number') return () => latency
  switch (latency.kind) {
    case 'uniform': {
      const { min, max } = latency
      return (random) => min + random.float() * (max - min)
    }
    case 'exponential': {
      const { mean } = latency
      // Subtract the random number from 1, because it may be 0 and log(0) is infinite.
      return (random) => -Math.log(1 - random.float()) * mean
    }
    case 'pareto': {
      const { xm, alpha } = latency
      return (random) => xm * (1 - random.float()) ** (-1 / alpha)
    }
    case 'mixture':
      return mixtureSampler(latency.parts)
  }
}

function mixtureSampler(parts: readonly LatencyPart[]): (random: RandomStream) => number {
  const total = parts.reduce((sum, part) => sum + part.weight, 0)
  const samplers = parts.map((part) => ({ weight: part.weight, sample: createUnroundedDelaySampler(part) }))
  const last = samplers[samplers.length - 1] as (typeof samplers)[number]
  return (random) => {
    let left = random.float() * total
    for (const { weight, sample } of samplers) {
      left -= weight
      if (left < 0) return sample(random)
    }
    return last.sample(random)
  }
}
