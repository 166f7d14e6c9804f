import { bisectCenter } from 'd3-array'
import { clamp } from '../../scene/graphics/geometry.ts'
import { type ChartModel, filterPlottablePoints, formatAxisValue, isVerticalLine } from './chartModel.ts'

/** The values of all curves at one x. */
export interface ChartValuesAtX {
  readonly x: number
  readonly values: readonly { readonly name: string; readonly y: number }[]
}

/** Returns each x at which any curve has a point, in ascending order, with the values of the curves there. */
export function getChartValuesByX({ x, y, curves }: ChartModel): readonly ChartValuesAtX[] {
  const byX = new Map<number, { name: string; y: number }[]>()
  for (const curve of curves) {
    if (isVerticalLine(curve)) continue
    for (const [at, value] of filterPlottablePoints(curve.points, x, y)) {
      const values = byX.get(at) ?? []
      values.push({ name: curve.name, y: value })
      byX.set(at, values)
    }
  }
  return [...byX].sort(([a], [b]) => a - b).map(([at, values]) => ({ x: at, values }))
}

/** Returns the index of the entry whose x is nearest to a pixel position, or -1 if the list is empty. */
export function findIndexOfNearestX(
  readings: readonly ChartValuesAtX[],
  pixelX: number,
  at: (x: number) => number,
): number {
  const positions = readings.map(({ x }) => at(x))
  return positions.length === 0 ? -1 : bisectCenter(positions, pixelX)
}

/** Formats the values of all curves at one x, for screen readers. */
export function formatChartValuesAtX({ x, y }: ChartModel, reading: ChartValuesAtX): string {
  const values = reading.values.map(({ name, y: value }) => `${name} ${formatAxisValue(y, value)}`)
  return `${x.label} ${formatAxisValue(x, reading.x)}: ${values.join(', ')} (${y.label})`
}

/** Returns the index of the data point that a key press moves to, or undefined if the key is not a navigation key. */
export function pointIndexAfterKeyPress(key: string, index: number, count: number): number | undefined {
  const page = Math.max(1, Math.round(count / 10))
  const moves: Readonly<Record<string, number>> = {
    ArrowRight: index + 1,
    ArrowUp: index + 1,
    ArrowLeft: index - 1,
    ArrowDown: index - 1,
    PageUp: index + page,
    PageDown: index - page,
    Home: 0,
    End: count - 1,
  }
  const to = Object.hasOwn(moves, key) ? moves[key] : undefined
  return to === undefined ? undefined : clamp(to, 0, count - 1)
}
