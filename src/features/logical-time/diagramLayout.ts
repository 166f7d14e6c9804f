import type { EventCut } from '../../engine/logical-time/consistentCut.ts'
import {
  type EventHistory,
  formatVectorTimestamp,
  type LogicalEvent,
  type MessageBetweenEvents,
} from '../../engine/logical-time/eventHistory.ts'
import { maxOverItems } from '../../engine/text/collections.ts'
import { clamp, type Point, pointBeforeEndOfLine } from '../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { type MessageArrowPaths, messageArrowPaths } from './messageArrowPaths.ts'
import type { TimestampKind } from './settings.ts'

export const EVENT_DOT_RADIUS = 13
/** A vector timestamp with more entries does not fit beside its event, so only the sidebar shows it. */
export const MAX_DRAWN_VECTOR_CLOCK_SIZE = 12

/** The minimum distance in pixels between two events of one node. A cut's drag handle must fit between them. */
const MIN_LANE_GAP = 46
const MIN_COLUMN_GAP = 12
const MAX_COLUMN_GAP = 110
const MIN_LANE_HEIGHT = 46
const MAX_LANE_HEIGHT = 120
/** The space above the first lane and below the last lane, for timestamps. */
const LANE_MARGIN = 36
const CHARACTER_WIDTH = 8.4
const ARROW_SCALE = 1.3

export interface LogicalEventPosition extends Point {
  /**
   * Whether the timestamp is above the event. It goes on the side where it does not cover the event's message arrow.
   */
  readonly isLabelAbove: boolean
}

export interface LogicalTimeDiagramLayout extends ElementSize {
  readonly history: EventHistory
  /** The upper edge of the drawing, which is centered in the available space. */
  readonly top: number
  readonly laneHeight: number
  readonly laneYs: readonly number[]
  placeOf(event: LogicalEvent): LogicalEventPosition
}

/** Returns the timestamp to draw beside an event, or an empty string. */
export function formatEventTimestamp({ lamport, vector }: LogicalEvent, kind: TimestampKind): string {
  if (kind === 'lamport') return String(lamport)
  return kind === 'vector' && vector.length <= MAX_DRAWN_VECTOR_CLOCK_SIZE ? formatVectorTimestamp(vector) : ''
}

/**
 * Places the events from left to right in the order of the run. The diagram is larger than `space` only if the events
 * do not fit.
 */
export function layOutLogicalTimeDiagram(
  history: EventHistory,
  timestamps: TimestampKind,
  space: ElementSize,
): LogicalTimeDiagramLayout {
  const gaps = Math.max(1, history.nodes.length - 1)
  const laneHeight = clamp((space.height - 2 * LANE_MARGIN - 8) / gaps, MIN_LANE_HEIGHT, MAX_LANE_HEIGHT)
  const lanesHeight = laneHeight * (history.nodes.length - 1)
  const top = Math.max(LANE_MARGIN, (space.height - lanesHeight) / 2)
  const laneYs = history.nodes.map((_, lane) => top + lane * laneHeight)
  const labelWidths = history.events.map((event) => formatEventTimestamp(event, timestamps).length * CHARACTER_WIDTH)
  const sides = history.events.map((event) => isLabelAbove(history, event))
  const place = (columnGap: number) => placeColumns(history, labelWidths, sides, columnGap, laneHeight < 68)
  const fits = (columnGap: number) => place(columnGap).width <= space.width
  // Use the widest gap between columns at which the diagram fits. If even the minimum gap is too wide, the diagram must
  // scroll anyway, so use twice the minimum for readability.
  let gap = MAX_COLUMN_GAP
  if (fits(MIN_COLUMN_GAP)) while (!fits(gap)) gap--
  else gap = 2 * MIN_COLUMN_GAP
  const { xs, width } = place(gap)
  return {
    history,
    width: Math.max(width, space.width),
    height: top + lanesHeight + LANE_MARGIN,
    top: top - LANE_MARGIN,
    laneHeight,
    laneYs,
    placeOf: ({ index, nodeIndex }) => ({
      x: xs[index] as number,
      y: laneYs[nodeIndex] as number,
      isLabelAbove: sides[index] as boolean,
    }),
  }
}

function isLabelAbove({ nodes }: EventHistory, { kind, messages: [message], nodeIndex }: LogicalEvent): boolean {
  if (message === undefined) return true
  return nodes.indexOf(kind === 'send' ? message.record.to : message.record.from) > nodeIndex
}

/** @param sharesLabelRows whether the lanes are so close that only one row of timestamps fits between two lanes. */
function placeColumns(
  { events }: EventHistory,
  labelWidths: readonly number[],
  sides: readonly boolean[],
  columnGap: number,
  sharesLabelRows: boolean,
): { xs: number[]; width: number } {
  const xs: number[] = []
  const laneEnds = new Map<number, number>()
  const labelRowEnds = new Map<number, number>()
  let width = 0
  for (const { index, nodeIndex, kind, messages } of events) {
    const halfLabel = (labelWidths[index] as number) / 2
    const row = nodeIndex * (sharesLabelRows ? 1 : 2) + (sides[index] ? 0 : 1)
    const sendX = kind === 'receive' ? (xs[messages[0]?.send.index ?? 0] as number) : 0
    const x = Math.max(
      index === 0 ? 0 : (xs[index - 1] as number) + columnGap,
      (laneEnds.get(nodeIndex) ?? 0) + MIN_LANE_GAP,
      (labelRowEnds.get(row) ?? 0) + halfLabel + CHARACTER_WIDTH,
      sendX + MIN_LANE_GAP * 0.75,
    )
    xs.push(x)
    laneEnds.set(nodeIndex, x)
    labelRowEnds.set(row, x + halfLabel)
    width = Math.max(width, x + Math.max(MIN_LANE_GAP, halfLabel + CHARACTER_WIDTH))
  }
  return { xs, width }
}

/** Returns the arrow of a message. A message that is never received ends before its receiver. */
export function layOutLogicalMessageArrow(
  layout: LogicalTimeDiagramLayout,
  { record, send, receive, isLost }: MessageBetweenEvents,
): MessageArrowPaths {
  const from = layout.placeOf(send)
  const receiverY = layout.laneYs[layout.history.nodes.indexOf(record.to)] as number
  const isToSelf = receiverY === from.y
  const shortOfReceiver = Math.sign(from.y - receiverY || -1) * layout.laneHeight * 0.4
  const to =
    receive === undefined
      ? { x: from.x + MIN_LANE_GAP * 0.35, y: receiverY + shortOfReceiver }
      : pointBeforeEndOfLine(from, layout.placeOf(receive), EVENT_DOT_RADIUS - 4)
  return messageArrowPaths(
    { from, to, bump: isToSelf && receive ? EVENT_DOT_RADIUS * 1.5 : 0, lost: isLost },
    ARROW_SCALE,
  )
}

/** Returns where a cut crosses each lane: as close to the preferred position as the neighboring events allow. */
export function computeCutPositionsOnLanes(
  layout: LogicalTimeDiagramLayout,
  cut: EventCut,
  preferredXs?: readonly number[],
): number[] {
  const margin = MIN_LANE_GAP / 2
  const ranges = layout.history.eventsByNode.map((events, lane) => {
    const [last, next] = [events[(cut[lane] as number) - 1], events[cut[lane] as number]]
    return {
      min: (last ? layout.placeOf(last).x : 0) + margin,
      max: (next ? layout.placeOf(next).x : layout.width) - margin,
    }
  })
  // By default, all lanes prefer the same x, so that the cut is a straight line wherever the events allow it.
  const straightX = maxOverItems(ranges, ({ min }) => min)
  return ranges.map(({ min, max }, lane) => clamp(preferredXs?.[lane] ?? straightX, min, max))
}

/** Returns an SVG path, without its initial command letter, that runs down through one position on each lane. */
export function createSvgPathAcrossLanes(
  { laneYs, laneHeight, height }: LogicalTimeDiagramLayout,
  xs: readonly number[],
): string {
  const reach = laneHeight * 0.3
  const parts = laneYs.map((y, lane) => {
    const [x, previousX] = [xs[lane], xs[lane - 1]]
    if (previousX === undefined) return `${x} ${y - LANE_MARGIN}V${y + reach}`
    const middle = y - laneHeight / 2
    return `C${previousX} ${middle + reach / 2} ${x} ${middle - reach / 2} ${x} ${y - reach}V${y + reach}`
  })
  return `${parts.join('')}V${height}`
}
