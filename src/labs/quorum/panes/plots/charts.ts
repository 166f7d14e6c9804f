import type { ChartAxis, ChartCurve, ChartModel } from '../../../../ui/chart/chartModel.ts'
import type { CdfPoints } from './curves.ts'
import type { StalenessSimulationResult } from './useLatencyAndFreshnessCurves.ts'

/** The axis extends slightly above 1, so that labels fit above curves that reach 1. */
const FRACTION_AXIS: ChartAxis = { label: 'Fraction of reads', scale: 'linear', from: 0, to: 1.12, written: [0, 1] }

function buildChart(title: string, curves: readonly ChartCurve[], end_ms = 30): ChartModel {
  return { title, x: { label: 't (ms)', scale: 'linear', from: 0, to: end_ms }, y: FRACTION_AXIS, curves }
}

/**
 * Returns the chart of the fraction of gets that have R responses within time t. It has only axes until a result
 * exists.
 */
export function buildReadLatencyChart(result: StalenessSimulationResult | undefined): ChartModel {
  const title = 'Reads completed within t ms'
  if (result === undefined) return buildChart(title, [])
  const { byR, end_ms } = result.curves.answered
  const chosen = result.asked.r
  const own = byR.find(({ r }) => r === chosen)?.points as CdfPoints
  // If all responses take exactly the same time, every R gives the same curve, so duplicates are removed.
  const others = byR.filter(({ r, points }) => r !== chosen && !sameCurve(points, own))
  const isAlone = byR.length > 1 && others.length === 0
  const curves: ChartCurve[] = others.map(({ r, points }, i) => ({
    ...REFERENCE_STYLE,
    name: `R = ${r}`,
    points,
    mark: i,
    labelAt: timeOf(points, r < chosen ? 0.72 : 0.3),
  }))
  const label = isAlone
    ? ({ name: 'same for all R', labelAt: timeOf(own, 1), before: true } as const)
    : { name: `R = ${chosen}` }
  return buildChart(title, [...curves, { ...CHOSEN_STYLE, ...label, points: own }], end_ms)
}

/**
 * Returns the chart of how many reads see a write, depending on the time t between the end of the write and the start
 * of the read. Until the simulation has a result, the chart has only axes.
 */
export function buildReadFreshnessChart(result: StalenessSimulationResult | undefined): ChartModel {
  const title = 'Fresh reads t ms after a write'
  if (result === undefined) return buildChart(title, [])
  const { fresh } = result.curves
  const { n, w, r } = result.asked
  const sizes = w === r ? `W = R = ${w}` : `W = ${w}, R = ${r}`

  const own: ChartCurve = {
    ...CHOSEN_STYLE,
    // Even with W + R ≤ N, all reads are fresh if the delays are constant and no write is lost. The reason is that the
    // write then reaches every replica before the first acknowledgment arrives.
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
  return buildChart(title, isLeast ? [own] : [least, own], fresh.end_ms)
}

/** The curve for the chosen W and R is highlighted. The other curves are drawn as references. */
const CHOSEN_STYLE = { shape: 'line', tone: 'now', mark: 0 } as const
const REFERENCE_STYLE = { shape: 'line', tone: 'reference' } as const

/** Returns the time at which a curve reaches a fraction. */
const timeOf = (points: CdfPoints, fraction: number) => points.find(([, y]) => y >= fraction)?.[0]

const isAlwaysFresh = (points: CdfPoints) => points.every(([, y]) => y === 1)

const sameCurve = (a: CdfPoints, b: CdfPoints) => a.join() === b.join()
