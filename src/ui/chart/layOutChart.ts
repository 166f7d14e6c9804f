import { clamp } from '../../scene/graphics/geometry.ts'
import { type ChartModel, filterPlottablePoints, isVerticalLine } from './chartModel.ts'
import { placeChartLabels } from './labels.ts'
import type {
  ChartCurveInPixels,
  ChartLayout,
  ChartLayoutOptions,
  ChartPointWithPixelPosition,
  PlotArea,
} from './layoutTypes.ts'
import { type AxisScaleOptions, createAxisScale } from './scales.ts'

/** The bars at one x value are together this wide, as a fraction of the distance between two integer x values. */
const BAR_SHARE = 0.82

/** Computes the pixel positions of a chart's axes, curves and labels. */
export function layOutChart(chart: ChartModel, options: ChartLayoutOptions): ChartLayout {
  const { width, height, fontSize, small } = options
  const curves = chart.curves.map((curve) => ({
    ...curve,
    points: filterPlottablePoints(curve.points, chart.x, chart.y),
  }))
  const nonVertical = curves.filter((curve) => !isVerticalLine(curve))
  const yCount = small ? 1 : Math.max(2, Math.floor(height / 76))
  const yEnds: AxisScaleOptions = { zero: true, round: true, written: small ? 2 : undefined }
  const ys = nonVertical.flatMap(({ points }) => points.map(([, y]) => y))
  // The y tick labels do not depend on the axis length, so they can be measured first to get the left margin.
  const yTexts = createAxisScale(chart.y, ys, [1, 0], yCount, yEnds).ticks.map(({ text }) => options.measure(text))
  const left = Math.ceil(Math.max(16, ...yTexts)) + 10
  const labels = placeChartLabels(curves, options, left)
  const area: PlotArea = {
    left,
    right: width - labels.margins.right,
    top: labels.margins.top + (small ? fontSize : fontSize * 2),
    bottom: height - (small ? fontSize + 8 : fontSize * 2 + 18),
  }
  const bars = curves.filter(({ shape }) => shape === 'bars')
  const maxTicks = chart.x.scale === 'linear' && bars.length === 0 ? 10 : 20
  const xCount = small ? 4 : clamp(Math.floor((area.right - area.left) / (fontSize * 4.4)), 2, maxTicks)
  const xs = curves.flatMap(({ points }) => points.map(([x]) => x))
  // Use integer ticks if all x values are integers, such as node counts. A bar chart uses them even before it has data.
  const hasIntegerX =
    xs.length + bars.length > 0 && nonVertical.every(({ points }) => points.every(([x]) => Number.isInteger(x)))
  const xEnds: AxisScaleOptions = {
    margin: bars.length > 0 ? 0.6 : 0,
    whole: hasIntegerX,
    written: small ? 3 : undefined,
  }
  const x = createAxisScale(chart.x, xs, [area.left, area.right], xCount, xEnds)
  const y = createAxisScale(chart.y, ys, [area.bottom, area.top], yCount, yEnds)
  // On a logarithmic axis the distance between integers shrinks, so bars get a fixed width.
  const unit = chart.x.scale === 'linear' ? x.at(1) - x.at(0) : fontSize
  const band = unit * BAR_SHARE
  const barWidth = Math.max(1, band / Math.max(1, bars.length))
  const placed = curves.map((curve): ChartCurveInPixels => {
    const all = curve.points.map((point) => ({ x: x.at(point[0]), y: y.at(point[1]), point }))
    return {
      curve,
      points: curve.shape === 'bars' ? all : downsample(all),
      isVertical: isVerticalLine(curve),
      bar: { width: barWidth, offset: bars.indexOf(curve) * barWidth - band / 2 },
    }
  })
  const titleY = area.top - labels.margins.over - fontSize * 0.75
  return { fontSize, small, area, titleY, x, y, curves: placed, labels: labels.place(placed, area) }
}

/** A curve with more points than this is downsampled. */
const MAX_POINTS = 1000

/** Keeps only the highest and the lowest point in each pixel column. The resulting line covers the same pixels. */
function downsample(points: readonly ChartPointWithPixelPosition[]): readonly ChartPointWithPixelPosition[] {
  if (points.length <= MAX_POINTS) return points
  return [...Map.groupBy(points, ({ x }) => Math.round(x)).values()].flatMap((column) => {
    const low = column.reduce((a, b) => (b.y < a.y ? b : a))
    const high = column.reduce((a, b) => (b.y > a.y ? b : a))
    return low === high ? [low] : [low, high]
  })
}
