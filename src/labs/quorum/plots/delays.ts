import type { Latency } from '../../../engine/network/latency.ts'
import type { NetworkConfig } from '../../../engine/network/network.ts'
import type { Legs } from '../../../experiments/quorum/fits.ts'
import { delaysOf, FITS } from '../../../experiments/quorum/fits.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'

/** The delays of a scenario's four legs: its own, or those of its network. Losses are left out. */
export function legsOf({ legs }: Pick<QuorumConfig, 'legs'>, { latency_ms }: NetworkConfig): Legs {
  return {
    W: legs.W ?? latency_ms,
    A: legs.A ?? latency_ms,
    R: legs.R ?? latency_ms,
    S: legs.S ?? latency_ms,
  }
}

/** The mean of a delay in milliseconds; infinite for a tail that has none. */
export function meanOf(latency: Latency): number {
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
      return latency.parts.reduce((sum, part) => sum + (part.weight / total) * meanOf(part), 0)
    }
  }
}

/** Least and greatest rate that the experiment takes, in 1/ms. */
const RATES = { least: 0.001, most: 1000 } as const

/** Where the same is measured with more trials. */
export interface MeasuredElsewhere {
  /** The address of the experiment with its values. */
  readonly href: string
  /** Whether its delays are those of the scenario; else exponential ones with the same means, as near as it has them. */
  readonly exact: boolean
}

/** The experiment on staleness with the sizes and delays of a scenario. */
export function measuredElsewhere({ n, w, r }: Pick<QuorumConfig, 'n' | 'w' | 'r'>, legs: Legs): MeasuredElsewhere {
  const names = ['W', 'A', 'R', 'S'] as const
  const fit = FITS.find((name) => name !== 'exponential' && name !== 'WAN' && isFit(name, legs))
  const rates = names.map((leg) => {
    const rate = 1 / meanOf(legs[leg])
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

/** Whether the legs are those of a published fit, number by number. */
function isFit(fit: (typeof FITS)[number], legs: Legs): boolean {
  const fitted = delaysOf(fit, { W: 1, A: 1, R: 1, S: 1 }).legs
  return JSON.stringify(numbersOf(fitted)) === JSON.stringify(numbersOf(legs))
}

const numbersOf = ({ W, A, R, S }: Legs) =>
  [W, A, R, S].map((latency) =>
    typeof latency === 'number' || latency.kind !== 'mixture' ? sortedFields(latency) : latency.parts.map(sortedFields),
  )

/** The fields in the order of their names, numbers as they are read off; as files may write them either way. */
function sortedFields(latency: object | number): unknown {
  if (typeof latency === 'number') return latency
  return Object.entries(latency)
    .map(([name, value]) => [name, typeof value === 'number' ? value.toPrecision(4) : value])
    .sort(([a], [b]) => (String(a) < String(b) ? -1 : 1))
}
