import { type Curve, isUpright } from './picture.ts'
import type { Area, Label, PlacedCurve, PlacedPoint, Room } from './placed.ts'

/** What the names need, and where they go once the rest has its place. */
export interface LabelPlan {
  readonly room: {
    readonly right: number
    readonly top: number
    /** The part of `top` right over the curves, under the words at the y axis. */
    readonly over: number
  }
  at(curves: readonly PlacedCurve[], area: Area): readonly Label[]
}

/** More of the width than this is not given to names beside the ends of the lines. */
const MOST_BESIDE = 0.34
/** In a narrow chart the lines need it themselves. */
const MOST_BESIDE_NARROW = 0.26
const NARROW_px = 480

/** Width of a sign in the key with what stands between it and its name. */
const SIGN = 30
/** Width of a mark alone with what stands between it and its name. */
const MARK = 16
const KEY_GAP = 18

/**
 * Names stand at the ends of their lines where there is room for them, else in rows above. Bars have no end, and
 * lines over them end on them: their names are always above.
 */
export function placeLabels(curves: readonly Curve[], room: Room, left: number): LabelPlan {
  const { width, height, fontSize, small, measure } = room
  const row = fontSize * 1.45
  const named = curves.filter((curve) => !isUpright(curve) && curve.points.length > 0)
  const uprights = curves.filter(isUpright)
  const bars = named.filter(({ shape }) => shape === 'bars')
  const lines = named.filter(({ shape }) => shape === 'line')
  const over = row * uprights.length
  if (small) {
    return {
      room: { right: 12, top: over, over },
      at: (placed, area) => onCurves(placed, area, row, measure),
    }
  }
  const beside = Math.max(0, ...lines.map(({ name }) => measure(name)))
  const most = width < NARROW_px ? MOST_BESIDE_NARROW : MOST_BESIDE
  const fits = bars.length === 0 && beside + MARK + 16 <= width * most && lines.length * row <= height * 0.6
  const keyed = [...(bars.length > 1 || lines.length > 0 ? bars : []), ...(fits ? [] : lines)]
  const key = keyRows(keyed, width - left, measure)
  const rows = 1 + Math.max(-1, ...key.map((entry) => entry.row))
  return {
    room: { right: fits && lines.length > 0 ? beside + MARK + 16 : 14, top: over + rows * row, over },
    at: (placed, area) => [
      ...key.map(
        ({ curve, x, row: at }): Label => ({
          curve,
          x: left + x + SIGN,
          y: (at + 0.5) * row,
          anchor: 'start',
          signX: left + x,
        }),
      ),
      ...(fits ? atEnds(placed, area, row) : []),
      ...uprightNames(placed, area, row, measure),
    ],
  }
}

/** The key, from left to right and from row to row. */
function keyRows(curves: readonly Curve[], width: number, measure: (text: string) => number) {
  let [x, row] = [0, 0]
  return curves.map((curve) => {
    const needed = SIGN + measure(curve.name)
    if (x > 0 && x + needed > width) [x, row] = [0, row + 1]
    const place = { curve, x, row }
    x += needed + KEY_GAP
    return place
  })
}

/** Names beside the last points, pushed apart where the lines end close together. */
function atEnds(placed: readonly PlacedCurve[], area: Area, row: number): Label[] {
  const ends = placed
    .filter(({ curve, upright }) => !upright && curve.shape === 'line')
    .flatMap(({ curve, points }) => {
      const last = points.at(-1)
      return last === undefined ? [] : [{ curve, x: last.x + 10, y: last.y }]
    })
    .sort((a, b) => a.y - b.y)
  const ys = spread(
    ends.map(({ y }) => y),
    row,
    area.bottom,
  )
  // Of many names close together one cannot see which belongs to which line.
  const marked = ends.length > 2
  // At the edge a name covers nothing: there stand those that have a mark, and those pushed to another line's end.
  return ends.map(({ curve, x, y }, i): Label => {
    const at = ys[i] as number
    const from = marked || Math.abs(at - y) > row ? area.right + 10 : x
    if (!marked) return { curve, x: from, y: at, anchor: 'start' }
    return { curve, x: from + MARK, y: at, anchor: 'start', markX: from + MARK / 2 - 3 }
  })
}

/** The nearest places that are `gap` apart, in their order; none lies below `lowest`. */
export function spread(places: readonly number[], gap: number, lowest: number): number[] {
  const result: number[] = []
  for (const place of places) result.push(Math.max(place, (result.at(-1) ?? Number.NEGATIVE_INFINITY) + gap))
  for (let i = result.length - 1, limit = lowest; i >= 0 && (result[i] as number) > limit; i--) {
    result[i] = limit
    limit -= gap
  }
  return result
}

/** Names on the curves of a small chart: under the point that was asked for, else over the last one. */
function onCurves(placed: readonly PlacedCurve[], area: Area, row: number, measure: (text: string) => number): Label[] {
  const names = placed
    .filter(({ upright }) => !upright)
    .flatMap(({ curve, points }): Label[] => {
      const at = nearest(points, curve.labelAt)
      if (at === undefined) return []
      const width = measure(curve.name)
      const left = (x: number) => Math.max(area.left + 4, Math.min(area.right + 8 - width, x))
      return curve.labelAt === undefined
        ? [{ curve, x: left(at.x - width), y: Math.max(row / 2, at.y - row * 0.6), anchor: 'start' }]
        : [
            {
              curve,
              x: left(curve.before ? at.x - 8 - width : at.x + 6),
              y: Math.min(area.bottom - row / 2, at.y + row * (curve.before ? 1 : 0.35)),
              anchor: 'start',
            },
          ]
    })
  return [...names, ...uprightNames(placed, area, row, measure)]
}

function nearest(points: readonly PlacedPoint[], x: number | undefined): PlacedPoint | undefined {
  if (x === undefined) return points.at(-1)
  return points.reduce<PlacedPoint | undefined>(
    (best, one) => (best === undefined || Math.abs(one.point[0] - x) < Math.abs(best.point[0] - x) ? one : best),
    undefined,
  )
}

/** The names of upright lines over their upper ends, each in a row of its own. */
function uprightNames(
  placed: readonly PlacedCurve[],
  area: Area,
  row: number,
  measure: (text: string) => number,
): Label[] {
  return placed
    .filter(({ upright }) => upright)
    .map(({ curve, points }, i): Label => {
      const half = measure(curve.name) / 2
      const x = Math.max(area.left + half, Math.min(area.right - half, points[0]?.x ?? area.left))
      return { curve, x, y: area.top - row * (i + 0.55), anchor: 'middle' }
    })
}
