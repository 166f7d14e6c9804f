import { maxOverItems } from '../../../../engine/text/collections.ts'
import type { EmpiricalDistribution } from '../../../../experiments/EmpiricalDistribution.ts'
import type { QuorumMessageLatencies } from '../../../../experiments/quorum/latencyFits.ts'
import { type ReplicaCountAndQuorumSizes, simulateQuorumStaleness } from '../../../../experiments/quorum/wars.ts'
import type { ChartPoint } from '../../../../ui/chart/chartModel.ts'

/** The quorum sizes and delays to simulate. */
export interface StalenessSimulationInput extends ReplicaCountAndQuorumSizes {
  readonly legs: QuorumMessageLatencies
}

/**
 * The points of a cumulative distribution function (CDF): a time in milliseconds, and the fraction of gets up to that
 * time.
 */
export type CdfPoints = readonly ChartPoint[]

/** The simulated curves for read latency (`answered`) and freshness (`fresh`). */
export type LatencyAndFreshnessCurves = Awaited<ReturnType<typeof simulateLatencyAndFreshness>>

/**
 * The number of put and get pairs simulated for each curve. It is lower than in an experiment, but enough for a small
 * chart.
 */
export const TRIALS_PER_CURVE = 20_000
/** All curves use the same seed, so they differ only because of their quorum sizes. */
const SEED = 1
const POINTS_PER_CURVE = 100
/**
 * Each time axis ends near this percentile of its data. If it showed the slowest samples too, the rest of the curves
 * would be too narrow to read.
 */
const VISIBLE_PERCENTILES = { answered: 0.97, fresh: 0.98 } as const

/**
 * Simulates puts and gets with a scenario's delays. Four kinds of messages each have their own delay: write,
 * acknowledgment, read request and read response (the WARS model, Bailis et al. 2012, section 4).
 */
export async function simulateLatencyAndFreshness({ n, w, r, legs }: StalenessSimulationInput, trials: number) {
  const sampled = (sizes: ReplicaCountAndQuorumSizes) =>
    simulateQuorumStaleness({ ...sizes, legs, remote_ms: 0 }, trials, SEED, async () => {})
  const chosen = await sampled({ n, w, r })
  const least = await sampled({ n, w: 1, r: 1 })
  const all = await sampled({ n, w, r: n })
  const reads = new Map<number, EmpiricalDistribution>([
    [1, least.read_ms],
    [n, all.read_ms],
    [r, chosen.read_ms],
  ])
  const answeredEnd_ms = axisEnd([...reads.values()], VISIBLE_PERCENTILES.answered)
  const freshEnd_ms = axisEnd([least.freshAfter_ms, chosen.freshAfter_ms], VISIBLE_PERCENTILES.fresh) || answeredEnd_ms
  return {
    answered: {
      end_ms: answeredEnd_ms,
      /** The curves for R = 1, the chosen R, and R = N. */
      byR: [...reads]
        .sort(([a], [b]) => a - b)
        .map(([count, sample]) => ({ r: count, points: cdfPoints(sample, answeredEnd_ms) })),
    },
    fresh: {
      end_ms: freshEnd_ms,
      chosen: cdfPoints(chosen.freshAfter_ms, freshEnd_ms),
      /** The curve for W = R = 1. */
      least: cdfPoints(least.freshAfter_ms, freshEnd_ms),
    },
  }
}

/** An axis ends at one of these numbers times a power of ten, so that it is easy to read. */
const ROUND_MANTISSAS = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10] as const

/**
 * Returns the end of a time axis: a round number at least 10% above the given percentile of every sample. With a
 * constant delay, the curve jumps to 1 at that percentile, and the margin keeps this jump visible.
 */
function axisEnd(samples: readonly EmpiricalDistribution[], fraction: number): number {
  const least = 1.1 * maxOverItems(samples, (sample) => sample.percentile(fraction))
  if (!(least > 0)) return 0
  const power = 10 ** Math.floor(Math.log10(least))
  return (ROUND_MANTISSAS.find((mantissa) => mantissa * power >= least) ?? 10) * power
}

/**
 * Returns the points of the cumulative distribution from 0 to `end_ms`, one for each percentile. If many samples have
 * the same value, the curve rises vertically there.
 */
function cdfPoints(sample: EmpiricalDistribution, end_ms: number): CdfPoints {
  const points: ChartPoint[] = [[0, sample.fractionAtMost(0)]]
  for (let i = 1; i <= POINTS_PER_CURVE; i++) {
    const x = sample.percentile(i / POINTS_PER_CURVE)
    if (x > 0 && x <= end_ms) points.push([x, i / POINTS_PER_CURVE])
  }
  // Before each vertical rise, add a point at the curve's previous height. Otherwise the line would slope up to the
  // rise.
  const upright = points.flatMap((point, i): ChartPoint[] => {
    const [x] = point
    const before = points[i - 1]
    const beginsRise = before !== undefined && before[0] !== x && points[i + 1]?.[0] === x
    return beginsRise ? [[x, before[1]], point] : [point]
  })
  return [...upright, [end_ms, sample.fractionAtMost(end_ms)]]
}
