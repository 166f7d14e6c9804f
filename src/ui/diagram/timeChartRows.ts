import { sum } from 'd3-array'
import { maxOverItems } from '../../engine/text/collections.ts'

export type DiagramBoxStyle = 'plain' | 'strong' | 'group' | 'planned' | 'failed' | 'current' | 'data' | 'changed'

export interface TimeChartBar {
  readonly from_s: number
  readonly to_s: number
  readonly look: DiagramBoxStyle
  /** The chart draws the first label that fits. */
  readonly labels: readonly string[]
  /** Bars that overlap in time need different slots. */
  readonly slot?: number
  /** The number of slots that the bar covers, from `slot` downward. */
  readonly span?: number
  /** Whether the bar marks a short event, whose label follows it. */
  readonly isMark?: boolean
  /** Whether a first label that is too long for the bar may use the free space before it. */
  readonly canLabelPrecede?: boolean
  readonly colors?: Readonly<Record<`--${string}`, string>> | undefined
}

/** A point on the bars of a row's slot. `level` runs from 0 at their top to 1 at their bottom. */
export interface TimeChartPoint {
  readonly row: number
  readonly slot: number
  readonly time_s: number
  readonly level: number
}

/** Data that waits until `sent_s` and then moves to another bar. Without `sent_s`, the link is an order. */
export interface TimeChartLink {
  readonly from: TimeChartPoint
  readonly to: TimeChartPoint
  readonly sent_s?: number
  readonly colors?: TimeChartRow['colors']
}

export interface TimeChartRow {
  /** The node that a click on the row selects. */
  readonly node?: string
  readonly titles: readonly string[]
  readonly subtitles?: readonly string[]
  readonly look?: DiagramBoxStyle
  /** Overrides the color variables of the looks in this row. */
  readonly colors?: TimeChartBar['colors']
  readonly bars: readonly TimeChartBar[]
  /** Reserves space for this many slots, so that the bars do not move when a slot is added. */
  readonly minSlots?: number
  /** The height of the row in relation to the other rows. */
  readonly weight?: number
  /** The files on the node's disk at the current time, in two lines. A low row draws only the first line. */
  readonly files?: readonly (readonly Pick<TimeChartBar, 'look' | 'labels' | 'colors'>[])[]
  readonly heartbeats_s?: readonly number[]
}

export const TIME_CHART_FILES_PER_LINE = 3

export const countTimeChartSlots = ({ bars, minSlots = 1 }: Pick<TimeChartRow, 'bars' | 'minSlots'>): number =>
  maxOverItems(bars, (bar) => (bar.slot ?? 0) + (bar.span ?? 1), minSlots)

export const sumTimeChartWeights = (rows: readonly TimeChartRow[]): number => sum(rows, ({ weight = 1 }) => weight)
