import type { PixelBounds } from '../../scene/graphics/camera.ts'
import type { Point } from '../../scene/graphics/geometry.ts'
import type { ElementSize } from '../hooks/useElementSize.ts'
import type { ChartCurve, ChartPoint } from './chartModel.ts'
import type { AxisScale } from './scales.ts'

/** The space available to a chart, and how to measure its text. */
export interface ChartLayoutOptions extends ElementSize {
  /** The font size in pixels. */
  readonly fontSize: number
  /** The compact style for the sidebar: few ticks, no axis titles, and labels on the curves. */
  readonly small: boolean
  /** Returns the width of a text in pixels. */
  measure(text: string): number
}

/** The rectangle between the axes. */
export type PlotArea = PixelBounds

/** A curve with the pixel positions of its points. */
export interface ChartCurveInPixels {
  readonly curve: ChartCurve
  /** The points, downsampled to the chart's width. */
  readonly points: readonly ChartPointWithPixelPosition[]
  readonly isVertical: boolean
  /** The width of each bar and the offset of its left edge from its x value, in pixels. */
  readonly bar: { readonly width: number; readonly offset: number }
}

export interface ChartPointWithPixelPosition extends Point {
  readonly point: ChartPoint
}

/** The pixel positions of everything that a chart draws. */
export interface ChartLayout extends Pick<ChartLayoutOptions, 'fontSize' | 'small'> {
  readonly area: PlotArea
  /** The y coordinate of the y axis title, which is above the labels of vertical lines. */
  readonly titleY: number
  readonly x: AxisScale
  readonly y: AxisScale
  readonly curves: readonly ChartCurveInPixels[]
  readonly labels: readonly ChartLabel[]
}

/** The position of a curve's label. */
export interface ChartLabel {
  readonly curve: ChartCurve
  readonly x: number
  /** The vertical center of the label. */
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
  /** The x coordinate of the legend swatch. Undefined for a label that is placed at its curve. */
  readonly swatchX?: number
  /** The x coordinate of the marker that identifies the curve when several labels are close together. */
  readonly markerX?: number
}
