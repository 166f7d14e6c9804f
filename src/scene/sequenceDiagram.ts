import type { Address } from '../engine/kernel/role.ts'
import type { Microseconds } from '../engine/kernel/time.ts'
import type { MessageRecord } from '../engine/record/step.ts'
import type { Size } from './graphics/figureSpace.ts'
import { estimateTextWidth, wrapText } from './graphics/fitText.ts'
import { clamp, createCrossMarkSvgPath, formatSvgPoint, interpolatePoints, type Point } from './graphics/geometry.ts'
import type { LanesOfMessage } from './sharedLabViews.ts'

export const SEQUENCE_FONT_SIZE = 14
export const SEQUENCE_LINE_HEIGHT = 17
const MARGIN = 14
const MIN_LANE_GAP = 14
const MAX_LANE_GAP = 240
/** The vertical distance that an arrow covers. */
const SLANT = 10
const SPACE_BELOW_ARROW = 12
/** A few messages are spread by up to this much, so that they use the height of the panel. */
const MAX_EXTRA_SPACE = 22
const LOOP_WIDTH = 26
/** The distance from a lane at which an overtaken message waits for its turn. */
const DETOUR = 14
const LATE_ARRIVAL_GAP = 9
const LOSS_POSITION = 0.7

export interface MessageRow extends LanesOfMessage {
  readonly record: MessageRecord
  /** The label, with the message's number. */
  readonly text: string
  /** The time of its delivery or loss. */
  readonly end_us: Microseconds
  /** A message that was sent before the diagram's first step has its row where it arrives. */
  readonly isSentEarlier: boolean
  /** The status of the message at the end of the diagram. */
  readonly status: 'delivered' | 'lost' | 'inFlight'
}

/** A line across all lanes: the title of a key step, or a fault. */
interface NoteRow {
  readonly text: string
  readonly isFault: boolean
}

export type SequenceRow = MessageRow | NoteRow

interface PlacedRow {
  readonly lines: readonly string[]
  /** The center of the label's first baseline. */
  readonly label: Point
  readonly top: number
  readonly bottom: number
}

export interface SequenceArrow extends MessageRow, PlacedRow {
  readonly start: Point
  readonly tip: Point
  readonly line: string
  /** The arrowhead, or the cross of a lost message. */
  readonly end: string
}

export interface SequenceDiagramLayout {
  readonly width: number
  readonly height: number
  readonly lanes: readonly { readonly node: Address; readonly name: string; readonly x: number }[]
  readonly arrows: readonly SequenceArrow[]
  readonly notes: readonly (NoteRow & PlacedRow)[]
}

const isMessageRow = (row: SequenceRow): row is MessageRow => 'record' in row

export interface SequenceLane {
  readonly node: Address
  readonly name: string
  /** Used if the names of all lanes do not fit. */
  readonly shortName: string
}

/**
 * Gives each message its own row, in sending order, and each sender and receiver a lane. If they do not fit into `box`,
 * the diagram is larger.
 *
 * @param allLanes the lanes from left to right. Only those of the messages in `rows` are drawn.
 */
export function layOutSequenceDiagram(
  rows: readonly SequenceRow[],
  allLanes: readonly SequenceLane[],
  box: Size,
): SequenceDiagramLayout {
  const nodes = new Set(rows.filter(isMessageRow).flatMap(({ from, to }) => [from, to]))
  const { lanes, width } = placeLanes(
    allLanes.filter(({ node }) => nodes.has(node)),
    box.width,
  )
  const extraSpace = clamp(box.height / (rows.length + 1) - 2 * SEQUENCE_LINE_HEIGHT - SLANT, 0, MAX_EXTRA_SPACE)
  const laneXs = new Map(lanes.map(({ node, x }) => [node, x]))
  const xOf = (node: Address) => laneXs.get(node) ?? 0
  const arrivals = listLateArrivals(rows)
  const arrivalYs = new Map<MessageRecord, number>()
  let y = 4 + extraSpace / 2
  const placed = rows.map((row, i) => {
    const font = isMessageRow(row) ? 'code' : 'ui'
    const lines = wrapText(row.text, box.width - 2 * MARGIN, SEQUENCE_FONT_SIZE, Number.POSITIVE_INFINITY, font)
    const halfWidth = Math.max(...lines.map((line) => estimateTextWidth(line, SEQUENCE_FONT_SIZE, font))) / 2
    const middle = isMessageRow(row) ? (xOf(row.from) + xOf(row.to)) / 2 : 0
    const top = y
    const label = { x: clamp(middle, MARGIN + halfWidth, width - MARGIN - halfWidth), y: top + SEQUENCE_FONT_SIZE }
    y += lines.length * SEQUENCE_LINE_HEIGHT + 5
    const startY = y
    if (isMessageRow(row)) y += SLANT
    for (const record of arrivals.get(i) ?? []) {
      y += LATE_ARRIVAL_GAP
      arrivalYs.set(record, y)
    }
    y += isMessageRow(row) ? SPACE_BELOW_ARROW + extraSpace : 4
    return { row, startY, position: { lines, label, top, bottom: y } }
  })
  const arrows = placed.flatMap(({ row, startY, position }) => {
    if (!isMessageRow(row)) return []
    const { record, from, to, status } = row
    const start = { x: xOf(from), y: startY }
    return [{ ...row, ...position, start, ...drawArrow(start, xOf(to), arrivalYs.get(record), status) }]
  })
  const notes = placed.flatMap(({ row, position }) => (isMessageRow(row) ? [] : [{ ...row, ...position }]))
  return { width, height: y + 4, lanes, arrows, notes }
}

function placeLanes(
  nodes: readonly SequenceLane[],
  availableWidth: number,
): Pick<SequenceDiagramLayout, 'lanes' | 'width'> {
  // The names are bold, and the last lane needs space for a loop.
  const widthOf = (name: string) =>
    Math.max(2 * LOOP_WIDTH - MARGIN, 1.06 * estimateTextWidth(name, SEQUENCE_FONT_SIZE))
  const measure = (names: readonly string[]) => names.reduce((sum, name) => sum + widthOf(name), 2 * MARGIN)
  const gaps = Math.max(1, nodes.length - 1)
  const longNames = nodes.map(({ name }) => name)
  const fits = measure(longNames) + gaps * MIN_LANE_GAP <= availableWidth
  const names = fits ? longNames : nodes.map(({ shortName }) => shortName)
  const gap = clamp((availableWidth - measure(names)) / gaps, MIN_LANE_GAP, MAX_LANE_GAP)
  const usedWidth = measure(names) + (nodes.length - 1) * gap
  let left = MARGIN + Math.max(0, availableWidth - usedWidth) / 2
  const lanes = nodes.map(({ node }, i) => {
    const name = names[i] as string
    const x = left + widthOf(name) / 2
    left += widthOf(name) + gap
    return { node, name, x }
  })
  return { lanes, width: Math.max(availableWidth, Math.floor(usedWidth)) }
}

/**
 * Each lane must show its node's events in their real order. So a message arrives below everything that its receiver
 * has received before it, or has sent at an earlier time. Returns the messages that arrive below their own row, by the
 * row that they follow.
 */
function listLateArrivals(rows: readonly SequenceRow[]): Map<number, MessageRecord[]> {
  const messages = rows.flatMap((row, index) => (isMessageRow(row) ? [{ ...row, index }] : []))
  const delivered = messages.filter(({ status }) => status === 'delivered')
  const late = new Map<number, MessageRecord[]>()
  const lastArrivalRows = new Map<Address, number>()
  for (const { record, to, end_us, index } of delivered.toSorted((a, b) => a.record.endStep - b.record.endStep)) {
    const lastSent = messages.findLast(
      (other) => other.from === to && !other.isSentEarlier && other.record.sentAt_us < end_us,
    )
    const lastArrivalRow = lastArrivalRows.get(to) ?? -1
    const row = Math.max(index, lastSent?.index ?? -1, lastArrivalRow)
    if (row > index || lastArrivalRow === index) late.set(row, [...(late.get(row) ?? []), record])
    lastArrivalRows.set(to, row)
  }
  return late
}

function drawArrow(
  start: Point,
  receiverX: number,
  lateArrivalY: number | undefined,
  status: MessageRow['status'],
): Pick<SequenceArrow, 'tip' | 'line' | 'end'> {
  const arrival = { x: receiverX, y: lateArrivalY ?? start.y + SLANT }
  const isLoop = start.x === receiverX
  const turnX = isLoop ? start.x + LOOP_WIDTH : receiverX - Math.sign(receiverX - start.x) * DETOUR
  const turns = [
    { x: turnX, y: isLoop ? start.y : start.y + SLANT },
    { x: turnX, y: arrival.y },
  ]
  const points = [start, ...(isLoop || lateArrivalY !== undefined ? turns : [])]
  const last = points.at(-1) as Point
  const tip = status === 'lost' ? interpolatePoints(last, arrival, LOSS_POSITION) : arrival
  const line = `M${[...points, tip].map(formatSvgPoint).join('L')}`
  return { tip, line, end: status === 'lost' ? createCrossMarkSvgPath(tip, 5) : drawHead(last, tip) }
}

function drawHead(from: Point, tip: Point): string {
  const angle = Math.atan2(from.y - tip.y, from.x - tip.x)
  const wing = (turn: number) => ({ x: tip.x + 10 * Math.cos(angle + turn), y: tip.y + 10 * Math.sin(angle + turn) })
  return `M${[tip, wing(0.4), wing(-0.4)].map(formatSvgPoint).join('L')}Z`
}
