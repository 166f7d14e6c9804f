import type { LatencyDistribution } from '../../../../engine/network/latency.ts'
import type { NetworkConfig } from '../../../../engine/network/network.ts'
import type { QuorumMessageLatencies } from '../../../../experiments/quorum/latencyFits.ts'
import { LATENCY_PRESETS, quorumDelayModelForPreset } from '../../../../experiments/quorum/latencyFits.ts'
import type { QuorumConfig } from '../../../../protocols/quorum/config.ts'

/**
 * Returns the delays of the four kinds of messages: write (W), acknowledgment (A), read request (R) and read response
 * (S). A kind without its own delay uses the network's delay. Message loss is ignored.
 */
export function quorumMessageLatenciesOf(
  { legs }: Pick<QuorumConfig, 'legs'>,
  { latency_ms }: NetworkConfig,
): QuorumMessageLatencies {
  return { W: legs.W ?? latency_ms, A: legs.A ?? latency_ms, R: legs.R ?? latency_ms, S: legs.S ?? latency_ms }
}

/** Returns the mean of a delay in milliseconds. It is infinite for a Pareto distribution with alpha ≤ 1. */
export function meanOfLatency(latency: LatencyDistribution): number {
  if (typeof latency === 'number') return latency
  switch (latency.kind) {
    case 'uniform':
      return (latency.min + latency.max) / 2
    case 'exponential':
      return latency.mean
    case 'pareto':
      return latency.alpha > 1 ? (latency.xm * latency.alpha) / (latency.alpha - 1) : Number.POSITIVE_INFINITY
    case 'mixture': {
      const total = latency.parts.reduce((sum, { weight }) => sum + weight, 0)
      return latency.parts.reduce((sum, part) => sum + (part.weight / total) * meanOfLatency(part), 0)
    }
  }
}

/** The range of rates that the experiment accepts, in 1/ms. */
const RATES = { least: 0.001, most: 1000 } as const

/**
 * Returns a link to the experiment that measures the same curves with more trials. `exact` is whether the experiment
 * uses the scenario's exact delays. Otherwise it uses exponential delays with the closest allowed means.
 */
export function stalenessExperimentLink(
  { n, w, r }: Pick<QuorumConfig, 'n' | 'w' | 'r'>,
  legs: QuorumMessageLatencies,
) {
  const names = ['W', 'A', 'R', 'S'] as const
  const fit = LATENCY_PRESETS.find(
    (name) => name !== 'exponential' && name !== 'WAN' && matchesPublishedFit(name, legs),
  )
  const rates = names.map((leg) => {
    const rate = 1 / meanOfLatency(legs[leg])
    return [`rate${leg}`, Math.max(RATES.least, Math.min(RATES.most, Number(rate.toPrecision(6))))] as const
  })
  const exact =
    fit !== undefined ||
    names.every((leg, i) => {
      const latency = legs[leg]
      if (typeof latency === 'number' || latency.kind !== 'exponential') return false
      return Math.abs((rates[i]?.[1] ?? 0) * latency.mean - 1) < 1e-4
    })
  const values = [['n', n], ['w', w], ['r', r], ['fit', fit ?? 'exponential'], ...(fit === undefined ? rates : [])].map(
    ([name, value]) => [String(name), String(value)],
  )
  return { href: `#/quorum/experiments/pbs/${new URLSearchParams(values)}`, exact }
}

/**
 * Whether the delays equal the preset `fit`. A preset is a delay distribution that was measured in a real system and
 * published.
 */
function matchesPublishedFit(fit: (typeof LATENCY_PRESETS)[number], legs: QuorumMessageLatencies): boolean {
  const fitted = quorumDelayModelForPreset(fit, { W: 1, A: 1, R: 1, S: 1 }).legs
  return JSON.stringify(numbersOf(fitted)) === JSON.stringify(numbersOf(legs))
}

const numbersOf = ({ W, A, R, S }: QuorumMessageLatencies) =>
  [W, A, R, S].map((latency) =>
    typeof latency === 'number' || latency.kind !== 'mixture' ? sortedFields(latency) : latency.parts.map(sortedFields),
  )

/** Sorts the fields by name and rounds numbers to four digits, so that equivalent notations compare as equal. */
function sortedFields(latency: object | number): unknown {
  if (typeof latency === 'number') return latency
  return Object.entries(latency)
    .map(([name, value]) => [name, typeof value === 'number' ? value.toPrecision(4) : value])
    .sort(([a], [b]) => (String(a) < String(b) ? -1 : 1))
}
