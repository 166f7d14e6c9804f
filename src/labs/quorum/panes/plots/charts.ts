import type { ChartAxis, ChartCurve, ChartModel } from '../../../../ui/chart/chartModel.ts'
import type { CdfPoints } from './curves.ts'
import type { StalenessSimulationResult } from './useLatencyAndFreshnessCurves.ts'

/** The axis extends slightly above 1, so that labels fit above curves that reach 1. */
const FRACTION_AXIS: ChartAxis = { label: 'Fraction of reads', scale: 'linear', from: 0, to: 1.12, written: [0, 1] }

const timeAxis = (end_ms: number | undefined): ChartAxis => ({
  label: 't (ms)',
  scale: 'linear',
  from: 0,
  to: end_ms ?? 30,
})

/**
 * Returns the chart of the fraction of gets that have R responses within time t. It has only axes until a result
 * exists.
 */
export function buildReadLatencyChart(result: StalenessSimulationResult | undefined): ChartModel {
  const { answered } = result?.curves ?? {}
  const chosen = result?.asked.r
  const byR = answered?.byR ?? []
  const own = byR.find(({ r }) => r === chosen)
  // If all responses take exactly the same time, every R gives the same curve, so duplicates are removed.
  const others = byR.filter(({ r, points }) => r !== chosen && !sameCurve(points, own?.points))
  const isAlone = byR.length > 1 && others.length === 0
  const curves: ChartCurve[] = others.map(({ r, points }, i) => ({
    ...REFERENCE_STYLE,
    name: `R = ${r}`,
    points,
    mark: i,
    labelAt: timeOf(points, r < (chosen ?? 0) ? 0.72 : 0.3),
  }))
  if (own !== undefined) {
    const { points } = own
    curves.push(
      isAlone
        ? { ...CHOSEN_STYLE, name: 'same for all R', points, labelAt: timeOf(points, 1), before: true }
        : { ...CHOSEN_STYLE, name: `R = ${own.r}`, points },
    )
  }
  return { title: 'Reads completed within t ms', x: timeAxis(answered?.end_ms), y: FRACTION_AXIS, curves }
}

/**
 * Returns the chart of how many reads see a write, depending on the time t between the end of the write and the start
 * of the read. Until the simulation has a result, the chart has only axes.
 */
export function buildReadFreshnessChart(result: StalenessSimulationResult | undefined): ChartModel {
  const title = 'Fresh reads t ms after a write'
  const { fresh } = result?.curves ?? {}
  if (result === undefined || fresh === undefined)
    return { title, x: timeAxis(undefined), y: FRACTION_AXIS, curves: [] }
  const { n, w, r } = result.asked
  const sizes = w === r ? `W = R = ${w}` : `W = ${w}, R = ${r}`
  const { end_ms } = fresh
  const own: ChartCurve = {
    ...CHOSEN_STYLE,
    // Even with W + R ≤ N, all reads are fresh if the delays are constant. The write then reaches every replica before
    // the first acknowledgment arrives, unless a message is lost.
    name: w + r > n ? `${sizes}, always` : isAlwaysFresh(fresh.chosen) ? 'if no write is lost' : sizes,
    points: fresh.chosen,
  }
  const isLeast = sameCurve(fresh.least, fresh.chosen)
  const least: ChartCurve = {
    ...REFERENCE_STYLE,
    name: 'W = R = 1',
    points: fresh.least,
    mark: 0,
    labelAt: timeOf(fresh.least, (1 + (fresh.least[0]?.[1] ?? 0)) / 2),
  }
  return { title, x: timeAxis(end_ms), y: FRACTION_AXIS, curves: isLeast ? [own] : [least, own] }
}

/** The style for the chosen sizes. The label goes above all curves, because it does not fit between two of them. */
const CHOSEN_STYLE = { shape: 'line', tone: 'now', mark: 0 } as const
const REFERENCE_STYLE = { shape: 'line', tone: 'reference' } as const

/** Returns the time at which a curve reaches a fraction. */
const timeOf = (points: CdfPoints, fraction: number) => points.find(([, y]) => y >= fraction)?.[0]

const isAlwaysFresh = (points: CdfPoints) => points.every(([, y]) => y === 1)

const sameCurve = (a: CdfPoints, b: CdfPoints | undefined) =>
  a.length === b?.length && a.every(([x, y], i) => x === b[i]?.[0] && y === b[i]?.[1])
