import { namesOfItems } from '../../engine/text/collections.ts'
import { formatChartNumber } from '../formatChartNumber.ts'

/** The definition of one axis of a chart. */
export interface ChartAxis {
  /** The axis title, including the unit. */
  readonly label: string
  readonly scale: 'linear' | 'log2' | 'log10'
  /** Fixed ends of the axis. By default, the data determines the ends. */
  readonly from?: number
  readonly to?: number
  /** The tick values in a small chart. By default, a small chart labels the ends of the axis. */
  readonly written?: readonly number[]
  /** Formats values that are not plain numbers, such as years or bytes. */
  readonly text?: (value: number) => string
}

export type ChartPoint = readonly [x: number, y: number]

/**
 * The color of a curve: `now` is the accent color, `plain` is gray, and `reference` is dark and dashed. `cat-2` to
 * `cat-5` are further colors, for comparing several curves.
 */
export type CurveColor = 'now' | 'plain' | 'cat-2' | 'cat-3' | 'cat-4' | 'cat-5' | 'reference'

/** The colors to assign, in order, to curves that are compared in one chart. */
export const CURVE_COLORS: readonly CurveColor[] = ['now', 'cat-2', 'cat-3', 'cat-4', 'cat-5']

export interface ChartCurve {
  /** The curve's label. Must be unique within the chart. */
  readonly name: string
  readonly points: readonly ChartPoint[]
  readonly shape: 'line' | 'bars'
  readonly tone: CurveColor
  /** Selects the marker shape and, for a reference curve, the dash pattern. Can be the curve's index in the chart. */
  readonly mark: number
  /** Whether the curve comes from an earlier run and is drawn faded for comparison. */
  readonly pale?: boolean
  /** The source of the data, cited in the caption. */
  readonly source?: string
  /** In a small chart, the x value at which the curve's label is placed. By default, it is the end of the curve. */
  readonly labelAt?: number
  /** Puts the label to the left of `labelAt`, for a curve that rises steeply there. */
  readonly before?: true
}

/** The content of a chart: its title, axes and curves. */
export interface ChartModel {
  readonly title: string
  readonly x: ChartAxis
  readonly y: ChartAxis
  readonly curves: readonly ChartCurve[]
}

/**
 * Whether all points of a line have the same x. Such a line is drawn over the chart's full height, ignoring its y
 * values.
 */
export function isVerticalLine({ shape, points }: ChartCurve): boolean {
  const [first] = points
  return shape === 'line' && first !== undefined && points.length > 1 && points.every(([x]) => x === first[0])
}

/** Returns a dashed vertical line. Its y values are arbitrary, and positive so that they fit a logarithmic axis. */
export function createVerticalLine(name: string, x: number, mark = 0): ChartCurve {
  return { name, shape: 'line', tone: 'reference', mark, points: [1, 2].map((y) => [x, y]) }
}

/** Returns the points that the axes can show: finite values, and only positive values on a logarithmic axis. */
export function filterPlottablePoints(
  points: readonly ChartPoint[],
  x: ChartAxis,
  y: ChartAxis,
): readonly ChartPoint[] {
  return points.filter(([a, b]) => isPlottable(a, x) && isPlottable(b, y))
}

/** The smallest value on a logarithmic axis. Smaller values are too close to floating-point underflow. */
const MIN_LOG_VALUE = 1e-300

function isPlottable(value: number, axis: ChartAxis): boolean {
  return Number.isFinite(value) && (axis.scale === 'linear' || value >= MIN_LOG_VALUE)
}

const COMPACT = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 4 })

/** Formats a value for a sentence or a table, using the axis's own formatter if it has one. */
export const formatAxisValue = ({ text = formatChartNumber }: ChartAxis, value: number): string => text(value)

/** Formats a number for an axis tick: `1,024`, `0.25`, `131.1K`. */
export function formatTickLabel(value: number): string {
  return Math.abs(value) >= 100_000 ? COMPACT.format(value) : formatChartNumber(value)
}

/** Returns a text description of a chart for screen readers. */
export function describeChart({ title, x, y, curves }: ChartModel): string {
  const lines = curves.map((curve) => {
    const points = filterPlottablePoints(curve.points, x, y)
    const [first, last] = [points[0], points.at(-1)]
    if (first === undefined || last === undefined) return `${curve.name}: no data yet.`
    if (isVerticalLine(curve)) return `${curve.name}: vertical line at ${formatAxisValue(x, first[0])}.`
    return `${curve.name}: from ${formatAxisValue(y, first[1])} at ${formatAxisValue(x, first[0])} to ${formatAxisValue(y, last[1])} at ${formatAxisValue(x, last[0])}.`
  })
  return `${title}: ${y.label} versus ${x.label}. ${lines.join(' ')}`
}

/**
 * Returns the caption lines that cite the sources of the dashed curves. With several sources, each line names its
 * curves.
 */
export function formatChartCitations({ curves }: ChartModel): readonly string[] {
  const cited = curves.filter(({ source }) => source !== undefined)
  return [...Map.groupBy(cited, ({ source }) => source)].map(([source, group], _, all) =>
    all.length === 1 ? `Source of dashed lines: ${source}.` : `${namesOfItems(group).join(' and ')}: ${source}.`,
  )
}
