import { findById } from '../../../../engine/text/collections.ts'
import { meanTimeOfKthReply } from '../../../../experiments/quorum/orderStatistics.ts'
import { probabilityUnavailable } from '../../../../experiments/quorum/probability.ts'
import type { QuorumSizesAndLostDisks } from '../../../../experiments/quorum/quorumPair.ts'
import { getOrCompute } from '../../../../protocols/collections.ts'
import { countToleratedFailures, worstCaseStaleReadProbability } from '../../../../protocols/quorum/combinatorics.ts'
import { formatChartNumber } from '../../../../ui/formatChartNumber.ts'

export interface QuorumSystemParameters extends QuorumSizesAndLostDisks {
  /** The probability that a replica is down. */
  readonly p: number
}

/** A property of a quorum system that is computed exactly from a formula. */
export interface QuorumMetric {
  /** The metric's name in the URL. */
  readonly id: string
  readonly name: string
  /** A one-sentence definition, with the formula and unit. */
  readonly meaning: string
  of(system: QuorumSystemParameters): number
  text(value: number): string
  /** A shorter format for table cells. */
  readonly short?: (value: number) => string
}

const formatThreeDigits = (value: number): string => formatChartNumber(Number(value.toPrecision(3)))

const AVAILABILITY_FORMATS = { text: formatAvailability, short: formatShortAvailability }

/** The metrics in display order. */
export const QUORUM_METRICS = [
  {
    id: 'stale',
    name: 'Chance of a stale read',
    meaning:
      'The chance that a random read quorum has no replica with the latest write, assuming that the write reached exactly W replicas.',
    of: ({ n, w, r, lost }) => worstCaseStaleReadProbability(n, w, r, Math.min(lost, w)),
    text: formatPreciseProbability,
  },
  {
    id: 'putTolerates',
    name: 'Failures that writes tolerate',
    meaning: 'Writes still succeed with N − W replicas down.',
    of: ({ n, w }) => countToleratedFailures(n, w),
    text: String,
  },
  {
    id: 'getTolerates',
    name: 'Failures that reads tolerate',
    meaning: 'Reads still succeed with N − R replicas down.',
    of: ({ n, r }) => countToleratedFailures(n, r),
    text: String,
  },
  {
    id: 'putAvailable',
    name: 'Write availability',
    meaning: 'The probability that at least W of N replicas are up, when each is down with probability p.',
    of: ({ n, w, p }) => probabilityUnavailable(n, w, p),
    ...AVAILABILITY_FORMATS,
  },
  {
    id: 'getAvailable',
    name: 'Read availability',
    meaning: 'The probability that at least R of N replicas are up, when each is down with probability p.',
    of: ({ n, r, p }) => probabilityUnavailable(n, r, p),
    ...AVAILABILITY_FORMATS,
  },
  {
    id: 'bothAvailable',
    name: 'Read and write availability',
    meaning:
      'The probability that enough replicas are up for both reads and writes. The number of replicas needed is the larger of W and R.',
    of: ({ n, w, r, p }) => probabilityUnavailable(n, Math.max(w, r), p),
    ...AVAILABILITY_FORMATS,
  },
  {
    id: 'load',
    name: 'Load per replica',
    meaning:
      'The fraction of all operations that one replica serves: (W + R) / 2N. This assumes random quorums and equally many reads and writes.',
    of: ({ n, w, r }) => (w + r) / (2 * n),
    text: formatThreeDigits,
  },
  {
    id: 'putWaits',
    name: 'Mean write latency',
    meaning:
      'The mean time until W acknowledgments have arrived. The unit is the mean delay of one message; delays are exponentially distributed.',
    of: ({ n, w }) => meanWait(w, n),
    text: formatWait,
  },
  {
    id: 'getWaits',
    name: 'Mean read latency',
    meaning:
      'The mean time until R responses have arrived, if a read asks all N replicas at once. The unit is the mean delay of one message; delays are exponentially distributed.',
    of: ({ n, r }) => meanWait(r, n),
    text: formatWait,
  },
] as const satisfies readonly QuorumMetric[]

export type QuorumMetricId = (typeof QUORUM_METRICS)[number]['id']

export function quorumMetricById(id: QuorumMetricId): QuorumMetric {
  return findById(QUORUM_METRICS, id) ?? QUORUM_METRICS[0]
}

const meanWaitCache = new Map<string, number>()

/**
 * Returns the mean time until k of n replicas have replied. The result is cached, because it is slow to compute for 100
 * replicas and a table needs each value several times.
 */
function meanWait(k: number, n: number): number {
  const name = `${k} of ${n}`
  return getOrCompute(meanWaitCache, name, () => meanTimeOfKthReply(k, n, 2))
}

function formatWait(value: number): string {
  return value.toFixed(value < 10 ? 3 : 2)
}

/** Formats a probability compactly: `33.3%`, `1.88e-6`, `0%`. */
export function formatPreciseProbability(probability: number): string {
  if (probability === 0 || probability === 1) return `${100 * probability}%`
  if (probability < 0.001) return formatThreeDigits(probability)
  return `${Number((100 * probability).toPrecision(3))}%`
}

/** Formats the availability with three digits after the leading nines: `99.9702%`. */
function formatAvailability(unavailability: number): string {
  if (unavailability === 0) return '100%'
  if (unavailability < 1e-9) return `1 − ${formatThreeDigits(unavailability)}`
  return `${(100 * (1 - unavailability)).toFixed(Math.max(1, Math.ceil(-Math.log10(unavailability))))}%`
}

/** Formats the availability with one digit after the leading nines: `99.97%`, `1−1e-5`. */
function formatShortAvailability(unavailability: number): string {
  if (unavailability < 1e-9) return unavailability === 0 ? '100%' : '≈100%'
  if (unavailability < 1e-4) return `1−${Number(unavailability.toPrecision(1)).toExponential()}`
  return `${(100 * (1 - unavailability)).toFixed(Math.max(0, Math.ceil(-Math.log10(unavailability)) - 2))}%`
}
