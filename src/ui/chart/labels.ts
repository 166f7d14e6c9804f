import { least } from 'd3-array'
import { ascendingBy, maxOverItems } from '../../engine/text/collections.ts'
import { clamp } from '../../scene/graphics/geometry.ts'
import { type ChartCurve, isVerticalLine } from './chartModel.ts'
import type { ChartCurveInPixels, ChartLabel, ChartLayoutOptions, PlotArea } from './layoutTypes.ts'

/** The margins that the curve labels need, and a function that positions the labels once the curves are laid out. */
export interface ChartLabelLayout {
  readonly margins: {
    readonly right: number
    readonly top: number
    /** The part of the top margin that holds the labels of vertical lines. */
    readonly over: number
  }
  place(curves: readonly ChartCurveInPixels[], area: PlotArea): readonly ChartLabel[]
}

/** The maximum fraction of the chart's width for labels at the ends of the lines. */
const MAX_LABEL_SHARE = 0.34
/** The smaller fraction for labels in a narrow chart, which needs more of its width for the lines. */
const MAX_LABEL_SHARE_NARROW = 0.26
const NARROW_px = 480

/** Width of a legend swatch plus the gap before its label, in pixels. */
const SWATCH_WIDTH = 30
/** Width of a marker plus the gap before its label, in pixels. */
const MARKER_WIDTH = 16
const LEGEND_GAP = 18

/**
 * Places labels at the ends of their lines if they fit, and otherwise in a legend above the chart. A chart with bars
 * always uses the legend, because bars have no end and labels at line ends would overlap the bars.
 */
export function placeChartLabels(
  curves: readonly ChartCurve[],
  options: ChartLayoutOptions,
  left: number,
): ChartLabelLayout {
  const { width, height, fontSize, small, measure } = options
  const row = fontSize * 1.45
  const named = curves.filter((curve) => !isVerticalLine(curve) && curve.points.length > 0)
  const verticalLines = curves.filter(isVerticalLine)
  const bars = named.filter(({ shape }) => shape === 'bars')
  const lines = named.filter(({ shape }) => shape === 'line')
  const over = row * verticalLines.length
  if (small) {
    return {
      margins: { right: 12, top: over, over },
      place: (placed, area) => [
        ...placeLabelsOnCurves(placed, area, row, measure),
        ...placeVerticalLineLabels(placed, area, row, measure),
      ],
    }
  }
  const widestLabel = maxOverItems(lines, ({ name }) => measure(name), 0)
  const maxShare = width < NARROW_px ? MAX_LABEL_SHARE_NARROW : MAX_LABEL_SHARE
  const fits =
    bars.length === 0 && widestLabel + MARKER_WIDTH + 16 <= width * maxShare && lines.length * row <= height * 0.6
  const legendCurves = [...(bars.length > 1 || lines.length > 0 ? bars : []), ...(fits ? [] : lines)]
  const legend = layOutLegend(legendCurves, width - left, measure)
  const rows = 1 + maxOverItems(legend, (entry) => entry.row, -1)
  return {
    margins: { right: fits && lines.length > 0 ? widestLabel + MARKER_WIDTH + 16 : 14, top: over + rows * row, over },
    place: (placed, area) => [
      ...legend.map(
        ({ curve, x, row: at }): ChartLabel => ({
          curve,
          x: left + x + SWATCH_WIDTH,
          y: (at + 0.5) * row,
          anchor: 'start',
          swatchX: left + x,
        }),
      ),
      ...(fits ? placeLabelsAtEnds(placed, area, row) : []),
      ...placeVerticalLineLabels(placed, area, row, measure),
    ],
  }
}

/** Lays out the legend entries from left to right, wrapping into rows. */
function layOutLegend(curves: readonly ChartCurve[], width: number, measure: (text: string) => number) {
  let [x, row] = [0, 0]
  return curves.map((curve) => {
    const needed = SWATCH_WIDTH + measure(curve.name)
    if (x > 0 && x + needed > width) [x, row] = [0, row + 1]
    const position = { curve, x, row }
    x += needed + LEGEND_GAP
    return position
  })
}

/** Places each label next to the last point of its line, and moves labels apart where lines end close together. */
function placeLabelsAtEnds(placed: readonly ChartCurveInPixels[], area: PlotArea, row: number): ChartLabel[] {
  const ends = placed
    .filter(({ curve, isVertical }) => !isVertical && curve.shape === 'line')
    .flatMap(({ curve, points }) => {
      const last = points.at(-1)
      return last === undefined ? [] : [{ curve, x: last.x + 10, y: last.y }]
    })
    .sort(ascendingBy('y'))
  const ys = spreadPositionsApart(
    ends.map(({ y }) => y),
    row,
    area.bottom,
  )
  // With more than two labels, each label repeats its line's point marker, to show which line it belongs to.
  const marked = ends.length > 2
  // A label normally starts where its line ends. It goes to the right of the plot instead if it has a marker or was
  // moved by more than one row. There it cannot cover another line.
  return ends.map(({ curve, x, y }, i): ChartLabel => {
    const at = ys[i] as number
    const from = marked || Math.abs(at - y) > row ? area.right + 10 : x
    if (!marked) return { curve, x: from, y: at, anchor: 'start' }
    return { curve, x: from + MARKER_WIDTH, y: at, anchor: 'start', markerX: from + MARKER_WIDTH / 2 - 3 }
  })
}

/**
 * Moves sorted y positions apart until neighbors are at least `gap` pixels from each other. No position ends up below
 * the bottom edge, `lowest`.
 */
export function spreadPositionsApart(positions: readonly number[], gap: number, lowest: number): number[] {
  const result: number[] = []
  for (const position of positions) result.push(Math.max(position, (result.at(-1) ?? -Infinity) + gap))
  for (let i = result.length - 1, limit = lowest; i >= 0 && (result[i] as number) > limit; i--) {
    result[i] = limit
    limit -= gap
  }
  return result
}

/** Places the labels of a small chart on their curves: below the point at `labelAt`, or else above the last point. */
function placeLabelsOnCurves(
  placed: readonly ChartCurveInPixels[],
  area: PlotArea,
  row: number,
  measure: (text: string) => number,
): ChartLabel[] {
  return placed
    .filter(({ isVertical }) => !isVertical)
    .flatMap(({ curve, points }): ChartLabel[] => {
      const { labelAt } = curve
      const at = labelAt === undefined ? points.at(-1) : least(points, ({ point }) => Math.abs(point[0] - labelAt))
      if (at === undefined) return []
      const width = measure(curve.name)
      const left = (x: number) => clamp(x, area.left + 4, area.right + 8 - width)
      if (labelAt === undefined)
        return [{ curve, x: left(at.x - width), y: Math.max(row / 2, at.y - row * 0.6), anchor: 'start' }]
      const y = Math.min(area.bottom - row / 2, at.y + row * (curve.before ? 1 : 0.35))
      return [{ curve, x: left(curve.before ? at.x - 8 - width : at.x + 6), y, anchor: 'start' }]
    })
}

/** Places the label of each vertical line above the line's top end, each in its own row. */
function placeVerticalLineLabels(
  placed: readonly ChartCurveInPixels[],
  area: PlotArea,
  row: number,
  measure: (text: string) => number,
): ChartLabel[] {
  return placed
    .filter(({ isVertical }) => isVertical)
    .map(({ curve, points }, i): ChartLabel => {
      const half = measure(curve.name) / 2
      const x = clamp(points[0]?.x ?? area.left, area.left + half, area.right - half)
      return { curve, x, y: area.top - row * (i + 0.55), anchor: 'middle' }
    })
}
