import { bisectCenter } from 'd3-array'
import { drawable, isUpright, type Picture, valueText } from './picture.ts'

/** What the curves say at one x. */
export interface Reading {
  readonly x: number
  readonly values: readonly { readonly name: string; readonly y: number }[]
}

/** Every x at which a curve has a point, ascending, with what the curves say there. */
export function readingsOf({ x, y, curves }: Picture): readonly Reading[] {
  const byX = new Map<number, { name: string; y: number }[]>()
  for (const curve of curves) {
    if (isUpright(curve)) continue
    for (const [at, value] of drawable(curve.points, x, y)) {
      const values = byX.get(at) ?? []
      values.push({ name: curve.name, y: value })
      byX.set(at, values)
    }
  }
  return [...byX].sort(([a], [b]) => a - b).map(([at, values]) => ({ x: at, values }))
}

/** The reading whose place is nearest to a place in pixels; -1 where there is none. */
export function nearestReading(readings: readonly Reading[], place: number, at: (x: number) => number): number {
  return readings.length === 0
    ? -1
    : bisectCenter(
        readings.map(({ x }) => at(x)),
        place,
      )
}

/** A reading in words. */
export function readingText({ x, y }: Picture, reading: Reading): string {
  const values = reading.values.map(({ name, y: value }) => `${name} ${valueText(y, value)}`)
  return `${x.label} ${valueText(x, reading.x)}: ${values.join(', ')} (${y.label})`
}

/** Where a key leads from a reading; undefined: the key means nothing here. */
export function keyedReading(key: string, index: number, count: number): number | undefined {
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
  return to === undefined ? undefined : Math.max(0, Math.min(count - 1, to))
}
