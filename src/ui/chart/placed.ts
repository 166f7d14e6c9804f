import type { Curve, Point } from './picture.ts'
import type { Scale } from './scales.ts'

/** The space available to a chart, and how to measure its text. */
export interface Room {
  readonly width: number
  readonly height: number
  /** The font size in pixels. */
  readonly fontSize: number
  /** The compact style for the sidebar: few ticks, no axis titles, and labels on the curves. */
  readonly small: boolean
  /** Returns the width of a text in pixels. */
  measure(text: string): number
}

/** The rectangle between the axes. */
export interface Area {
  readonly left: number
  readonly right: number
  readonly top: number
  readonly bottom: number
}

/** A curve with the pixel positions of its points. */
export interface PlacedCurve {
  readonly curve: Curve
  /** The points, downsampled to the chart's width. */
  readonly points: readonly PlacedPoint[]
  readonly isVertical: boolean
  /** The width of each bar and the offset of its left edge from its x value, in pixels. */
  readonly bar: { readonly width: number; readonly offset: number }
}

export interface PlacedPoint {
  readonly x: number
  readonly y: number
  readonly point: Point
}

/** The pixel positions of everything that a chart draws. */
export interface Layout {
  readonly area: Area
  /** The y coordinate of the y axis title, which is above the labels of vertical lines. */
  readonly titleY: number
  readonly x: Scale
  readonly y: Scale
  readonly curves: readonly PlacedCurve[]
  readonly labels: readonly Label[]
}

/** The position of a curve's label. */
export interface Label {
  readonly curve: Curve
  readonly x: number
  /** The vertical center of the label. */
  readonly y: number
  readonly anchor: 'start' | 'middle' | 'end'
  /** The x coordinate of the legend swatch. Undefined for a label that is placed at its curve. */
  readonly swatchX?: number
  /** The x coordinate of the marker that identifies the curve when several labels are close together. */
  readonly markerX?: number
}
