import type { Legs } from '../../../experiments/quorum/fits.ts'
import { type Sizes, wars } from '../../../experiments/quorum/wars.ts'
import type { Sample } from '../../../experiments/sample.ts'
import type { Point } from '../../../ui/chart/picture.ts'

/** What the plots are drawn from. */
export interface PlotsAsked extends Sizes {
  readonly legs: Legs
}

/** A share of gets over time in milliseconds; to the end of its axis. */
export type CurvePoints = readonly Point[]

/** What the plots show. */
export interface PlotCurves {
  readonly answered: {
    readonly end_ms: number
    /** By R: the first answer, the chosen R, all answers. */
    readonly byR: readonly { readonly r: number; readonly points: CurvePoints }[]
  }
  readonly fresh: {
    readonly end_ms: number
    readonly chosen: CurvePoints
    /** W = R = 1. */
    readonly least: CurvePoints
  }
}

/** Puts, each with a get after it, of each curve: fewer than an experiment's, enough for so small a drawing. */
export const PLOT_TRIALS = 20_000
/** One seed for all of them, so that curves differ by their sizes alone. */
const SEED = 1
/** Points of a curve. */
const POINTS = 100
/** The rest of a slow curve would squeeze all others. */
const SEEN = { answered: 0.97, fresh: 0.98 } as const

/** Draws puts and gets with the delays of a scenario, by the WARS model (Bailis et al. 2012, section 4). */
export async function plotCurves({ n, w, r, legs }: PlotsAsked, trials: number): Promise<PlotCurves> {
  const sampled = (sizes: Sizes) => wars({ ...sizes, legs, remote_ms: 0 }, trials, SEED, async () => {})
  const chosen = await sampled({ n, w, r })
  const least = await sampled({ n, w: 1, r: 1 })
  const all = await sampled({ n, w, r: n })
  const reads = new Map<number, Sample>([
    [1, least.read_ms],
    [n, all.read_ms],
    [r, chosen.read_ms],
  ])
  const answeredEnd_ms = endOf([...reads.values()], SEEN.answered)
  const freshEnd_ms = endOf([least.freshAfter_ms, chosen.freshAfter_ms], SEEN.fresh) || answeredEnd_ms
  return {
    answered: {
      end_ms: answeredEnd_ms,
      byR: [...reads]
        .sort(([a], [b]) => a - b)
        .map(([count, sample]) => ({ r: count, points: pointsOf(sample, answeredEnd_ms) })),
    },
    fresh: {
      end_ms: freshEnd_ms,
      chosen: pointsOf(chosen.freshAfter_ms, freshEnd_ms),
      least: pointsOf(least.freshAfter_ms, freshEnd_ms),
    },
  }
}

/** Where an axis can end, in powers of ten: numbers that are read off at a glance. */
const ROUND = [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10] as const

/** Where an axis ends: past a share of each sample, past the step of delays that are all the same, at a round number. */
function endOf(samples: readonly Sample[], share: number): number {
  const least = 1.1 * Math.max(...samples.map((sample) => sample.percentile(share)))
  if (!(least > 0)) return 0
  const power = 10 ** Math.floor(Math.log10(least))
  return (ROUND.find((one) => one * power >= least) ?? 10) * power
}

/**
 * The distribution function from 0 to `end_ms`. Its points are percentiles, so a step of it stands upright, however
 * many values are the same.
 */
function pointsOf(sample: Sample, end_ms: number): CurvePoints {
  const points: Point[] = [[0, sample.share(0)]]
  for (let i = 1; i <= POINTS; i++) {
    const x = sample.percentile(i / POINTS)
    if (x > 0 && x <= end_ms) points.push([x, i / POINTS])
  }
  // A step begins at the height that the curve had before it.
  const upright = points.flatMap((point, i): Point[] => {
    const before = points[i - 1]
    const next = points[i + 1]
    const begins = before !== undefined && next !== undefined && next[0] === point[0] && before[0] !== point[0]
    return begins ? [[point[0], before[1]], point] : [point]
  })
  return [...upright, [end_ms, sample.share(end_ms)]]
}
