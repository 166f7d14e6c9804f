import type { ChartAxis, ChartCurve, ChartModel } from '../../../ui/chart/picture.ts'
import type { CurvePoints } from './curves.ts'
import type { Drawn } from './useCurves.ts'

/** The axis extends slightly above 1, so that labels fit above curves that reach 1. */
const SHARE: ChartAxis = { label: 'Fraction of reads', scale: 'linear', from: 0, to: 1.12, written: [0, 1] }

const time = (end_ms: number | undefined): ChartAxis => ({
  label: 't (ms)',
  scale: 'linear',
  from: 0,
  to: end_ms ?? 30,
})

/**
 * Returns the chart of the fraction of gets that have R responses within time t. It has only axes until a result
 * exists.
 */
export function answeredPicture(drawn: Drawn | undefined): ChartModel {
  const { answered } = drawn?.curves ?? {}
  const chosen = drawn?.asked.r
  const byR = answered?.byR ?? []
  const own = byR.find(({ r }) => r === chosen)
  // If all responses take exactly the same time, every R gives the same curve, so duplicates are removed.
  const others = byR.filter(({ r, points }) => r !== chosen && !sameCurve(points, own?.points))
  const isAlone = byR.length > 1 && others.length === 0
  const curves: ChartCurve[] = others.map(({ r, points }, i) => ({
    ...beside,
    name: `R = ${r}`,
    points,
    mark: i,
    labelAt: timeOf(points, r < (chosen ?? 0) ? 0.72 : 0.3),
  }))
  if (own !== undefined) {
    const { points } = own
    curves.push(
      isAlone
        ? { ...now, name: 'same for all R', points, labelAt: timeOf(points, 1), before: true }
        : { ...now, name: `R = ${own.r}`, points },
    )
  }
  return { title: 'Reads completed within t ms', x: time(answered?.end_ms), y: SHARE, curves }
}

/**
 * Returns the chart of the fraction of gets that are fresh when they start at time t after a put returned. It has only
 * axes until a result exists.
 */
export function freshPicture(drawn: Drawn | undefined): ChartModel {
  const title = 'Fresh reads t ms after a write'
  const { fresh } = drawn?.curves ?? {}
  if (drawn === undefined || fresh === undefined) return { title, x: time(undefined), y: SHARE, curves: [] }
  const { n, w, r } = drawn.asked
  const sizes = w === r ? `W = R = ${w}` : `W = ${w}, R = ${r}`
  const { end_ms } = fresh
  const own: ChartCurve = {
    ...now,
    // With constant delays, every write has arrived before the first ack, unless a write is lost.
    name: w + r > n ? `${sizes}, always` : isAlways(fresh.chosen) ? 'if no write is lost' : sizes,
    points: fresh.chosen,
  }
  const isLeast = sameCurve(fresh.least, fresh.chosen)
  const least: ChartCurve = {
    ...beside,
    name: 'W = R = 1',
    points: fresh.least,
    mark: 0,
    labelAt: timeOf(fresh.least, (1 + (fresh.least[0]?.[1] ?? 0)) / 2),
  }
  return { title, x: time(end_ms), y: SHARE, curves: isLeast ? [own] : [least, own] }
}

/** The style for the chosen sizes. The label goes above all curves, because it does not fit between two of them. */
const now = { shape: 'line', tone: 'now', mark: 0 } as const
const beside = { shape: 'line', tone: 'reference' } as const

/** Returns the time at which a curve reaches a fraction. */
const timeOf = (points: CurvePoints, share: number) => points.find(([, y]) => y >= share)?.[0]

const isAlways = (points: CurvePoints) => points.every(([, y]) => y === 1)

const sameCurve = (a: CurvePoints, b: CurvePoints | undefined) =>
  a.length === b?.length && a.every(([x, y], i) => x === b[i]?.[0] && y === b[i]?.[1])
