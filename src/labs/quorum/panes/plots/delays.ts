import { sum } from 'd3-array'
import type { LatencyDistribution } from '../../../../engine/network/latency.ts'
import type { NetworkConfig } from '../../../../engine/network/network.ts'
import { toCanonicalJson } from '../../../../engine/text/canonical.ts'
import type { LatencyPresetName, QuorumMessageLatencies } from '../../../../experiments/quorum/latencyFits.ts'
import { LATENCY_PRESET_NAMES, quorumDelayModelForPreset } from '../../../../experiments/quorum/latencyFits.ts'
import type { ReplicaCountAndQuorumSizes } from '../../../../experiments/quorum/wars.ts'
import { sumOfField } from '../../../../protocols/collections.ts'
import type { QuorumConfig } from '../../../../protocols/quorum/config.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'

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
export function getMeanLatency_ms(latency: LatencyDistribution): number {
  if (typeof latency === 'number') return latency
  switch (latency.kind) {
    case 'uniform':
      return (latency.min + latency.max) / 2
    case 'exponential':
      return latency.mean
    case 'pareto':
      return latency.alpha > 1 ? (latency.xm * latency.alpha) / (latency.alpha - 1) : Infinity
    case 'mixture': {
      const total = sumOfField(latency.parts, 'weight')
      return sum(latency.parts, (part) => (part.weight / total) * getMeanLatency_ms(part))
    }
  }
}

/** The experiment takes each delay as a rate, which is 1 / mean. It accepts this range of rates, per millisecond. */
const RATES = { least: 0.001, most: 1000 } as const

/**
 * Returns a link to the experiment that measures the same curves with more trials. `exact` is whether the experiment
 * uses the scenario's exact delays. Otherwise it uses exponential delays with the closest allowed means.
 */
export function createStalenessExperimentLink({ n, w, r }: ReplicaCountAndQuorumSizes, legs: QuorumMessageLatencies) {
  const names = ['W', 'A', 'R', 'S'] as const
  const fit = LATENCY_PRESET_NAMES.find(
    (name) => name !== 'exponential' && name !== 'WAN' && matchesPublishedFit(name, legs),
  )
  const link = `#/quorum/experiments/pbs/n=${n}&w=${w}&r=${r}&fit=${fit ?? 'exponential'}`
  if (fit !== undefined) return { href: link, exact: true }
  const rateOf = (latency: LatencyDistribution) =>
    clamp(Number((1 / getMeanLatency_ms(latency)).toPrecision(6)), RATES.least, RATES.most)
  const isExact = (latency: LatencyDistribution) =>
    typeof latency !== 'number' && latency.kind === 'exponential' && Math.abs(rateOf(latency) * latency.mean - 1) < 1e-4
  const rates = names.map((leg) => `rate${leg}=${rateOf(legs[leg])}`)
  return { href: [link, ...rates].join('&'), exact: Object.values(legs).every(isExact) }
}

/**
 * Whether the delays equal the preset `fit`. A preset is a delay distribution that was measured in a real system and
 * published.
 */
function matchesPublishedFit(fit: LatencyPresetName, legs: QuorumMessageLatencies): boolean {
  const fitted = quorumDelayModelForPreset(fit, { W: 1, A: 1, R: 1, S: 1 }).legs
  return toRoundedJson(fitted) === toRoundedJson(legs)
}

/** Sorts the fields by name and rounds numbers to four digits, so that equivalent notations compare as equal. */
function toRoundedJson(legs: QuorumMessageLatencies): string {
  return toCanonicalJson(
    JSON.parse(JSON.stringify(legs), (_, value) => (typeof value === 'number' ? value.toPrecision(4) : value)),
  )
}
