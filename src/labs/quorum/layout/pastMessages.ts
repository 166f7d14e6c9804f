import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  type PixelRect,
  type Point,
  pointOnCurve,
  rectAround,
  rectsOverlap,
} from '../../../scene/graphics/geometry.ts'
import type { DisplayedOperations } from '../model/displayedOperations.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import { type ReadRepairPolicy, shortQuorumMessageLabel } from '../text.ts'
import { quorumMessagePath } from './messagePath.ts'
import { maxQuorumOutlinePadding } from './outlinePadding.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** The arrow of a message that has arrived or was lost. */
export interface PastMessageArrowShape {
  readonly name: string
  /** The id of the message. */
  readonly message: MessageId
  readonly curve: BezierCurve
  readonly tone: 'plain' | 'lost'
  /**
   * The label on the arrow: whether a write was acknowledged or refused, the returned value, or the message that was
   * lost.
   */
  readonly label: string
  readonly labelAt: Point
  readonly labelTone: 'plain' | 'refused' | 'lost'
  /** The replica's reply to a write, once the client has received it. */
  readonly reply?: 'acked' | 'refused'
  /** Whether the message is a read repair. */
  readonly repairs?: true
}

const REPLY_SYMBOLS = { acked: '✓', refused: '✕' } as const

/** The positions of the labels and of the end of a lost message, as fractions of the path. */
const ACK_AT = 0.5
const ANSWER_AT = 0.55
const LOST_AFTER = 0.4
/** The distance from a quorum outline, which may carry a label, to the center of a label on an arrow. */
const LABEL_CLEARANCE = 10
/** Arrows that are closer together or shorter than these limits show only a symbol instead of text. */
const MIN_SPACING_FOR_LABELS = 96
const MIN_LENGTH_FOR_LABELS = 50

/** Returns the arrows for the past messages of the displayed put and get. */
export function layOutPastMessages(
  frame: Frame<unknown>,
  { put, get }: DisplayedOperations,
  layout: QuorumStageLayout,
  read: ReadRepairPolicy,
  taken: readonly PixelRect[],
): PastMessageArrowShape[] {
  const showsText =
    layout.spacing >= MIN_SPACING_FOR_LABELS * layout.zoom && layout.clientGap >= MIN_LENGTH_FOR_LABELS * layout.zoom
  const records = [put, get].flatMap((item) => (item === undefined ? [] : messagesOfQuorumOperation(frame, item.id)))
  const replies = repliesTo(records, frame)
  // If one client has done both the put and the get, their arrows use the same paths. There is space for only one label
  // on each, so the labels of a finished, earlier put are hidden.
  const isOver = put !== undefined && put.status !== 'pending' && put.client === get?.client
  const hidden = isOver && put.id < get.id ? put.id : undefined
  // A message in flight draws its own line, so skip its path.
  const busy = new Set(frame.inFlight.map(undirectedLinkId))
  const shapes = new Map<string, PastMessageArrowShape>()
  for (const record of records) {
    const name = `${record.from} ${record.to} ${(record.message as QuorumMessage).kind}`
    const curve = quorumMessagePath(record.from as QuorumNodeName, record.to as QuorumNodeName, layout)
    if (curve === undefined || !isToOrFromClient(record, layout)) continue
    if (shapes.has(name) || busy.has(undirectedLinkId(record))) continue
    // Hide a message that was delivered before the partition began. Its arrow would appear to cross the partition.
    if (record.lost !== 'partition' && partitionCrossingFraction(curve, layout) !== undefined) continue
    const shape = isLost(record, frame)
      ? lostMessageShape(record, curve, layout, showsText)
      : hasArrived(record, frame) && !layout.dense
        ? deliveredMessageShape(record, curve, layout, showsText, replies.get(replyKey(record, record.to)), read)
        : undefined
    if (shape === undefined) continue
    const isPast = hidden !== undefined && (record.message as QuorumMessage).operation === hidden
    shapes.set(name, { name, message: record.id, curve, ...shape, ...(isPast ? { label: '' } : {}) })
  }
  // If a get repaired a replica, the repair's label replaces the label of that replica's response.
  for (const { name, repairs } of shapes.values()) {
    const answer = repairs && shapes.get(`${name.split(' ').slice(0, 2).reverse().join(' ')} answer`)
    if (answer) shapes.set(answer.name, { ...answer, label: '' })
  }
  removeOverlappingLabels(shapes, layout, taken)
  // Hide the labels while messages between replicas are in flight, because their arcs cross the labels.
  const isQuiet = frame.inFlight.some((record) => !isToOrFromClient(record, layout))
  return [...shapes.values()].map((shape) => (isQuiet ? { ...shape, label: '' } : shape))
}

/** The font size and height of a label, and the minimum gap between two labels, before zoom. */
const FONT_SIZE = 14.5
const LABEL_GAP = 22
const LINE_HEIGHT = 17

/**
 * Removes overlapping labels, keeping the label of the later message. An ack's label is first shortened to its symbol.
 * Labels also avoid the `taken` areas.
 */
function removeOverlappingLabels(
  shapes: Map<string, PastMessageArrowShape>,
  layout: QuorumStageLayout,
  taken: readonly PixelRect[],
): void {
  const kept: PastMessageArrowShape[] = []
  const boundsOf = ({ label, labelAt }: PastMessageArrowShape, gap = 0) =>
    rectAround(labelAt, estimateTextWidth(label, FONT_SIZE * layout.zoom) + gap, LINE_HEIGHT * layout.zoom)
  const isCrowded = (shape: PastMessageArrowShape) =>
    taken.some((bounds) => rectsOverlap(bounds, boundsOf(shape))) ||
    kept.some((other) => rectsOverlap(boundsOf(other, LABEL_GAP), boundsOf(shape, LABEL_GAP)))
  for (const shape of [...shapes.values()].reverse()) {
    if (shape.label === '') continue
    const shorter = [shape.label, ...(shape.reply ? [REPLY_SYMBOLS[shape.reply]] : []), '']
    const label = shorter.find((text) => text === '' || !isCrowded({ ...shape, label: text })) as string
    const thinned = { ...shape, label }
    if (label !== shape.label) shapes.set(shape.name, thinned)
    if (label !== '') kept.push(thinned)
  }
}

/** Whether a message is between a client and a replica. */
export const isToOrFromClient = ({ from, to }: MessageRecord, { boxes }: QuorumStageLayout): boolean =>
  boxes.has(from as QuorumNodeName) || boxes.has(to as QuorumNodeName)

/** Returns a string that identifies the two nodes of a message. It is the same for both directions. */
export const undirectedLinkId = ({ from, to }: MessageRecord): string => [from, to].map(String).sort().join(' ')

/** Returns each replica's ack or refusal, if the client has received it. */
function repliesTo(records: readonly MessageRecord[], frame: Frame<unknown>): Map<string, 'acked' | 'refused'> {
  return new Map(
    records.flatMap((record) => {
      const { kind } = record.message as QuorumMessage
      const isReply = (kind === 'ack' || kind === 'refused') && hasArrived(record, frame)
      return isReply ? [[replyKey(record, record.from), kind === 'ack' ? 'acked' : kind] as const] : []
    }),
  )
}

/** Returns a string that identifies one replica's reply to one operation, for use as a map key. */
const replyKey = ({ message }: MessageRecord, replica: Address) => `${(message as QuorumMessage).operation} ${replica}`

type ShapeDetails = Omit<PastMessageArrowShape, 'name' | 'message' | 'curve'>

/** Returns the fraction of a path at which it crosses a line of the current partition, if any. */
export function partitionCrossingFraction({ from, to }: BezierCurve, layout: QuorumStageLayout): number | undefined {
  const x = layout.partitionXs.find((at) => Math.sign(at - from.x) === -Math.sign(at - to.x))
  return x && (x - from.x) / (to.x - from.x)
}

function lostMessageShape(
  record: MessageRecord,
  curve: BezierCurve,
  layout: QuorumStageLayout,
  showsText: boolean,
): ShapeDetails {
  const fraction = partitionCrossingFraction(curve, layout)
  // The zigzag line already explains the loss, so no label is needed.
  if (fraction !== undefined && record.lost === 'partition')
    return { tone: 'lost', label: '', labelAt: pointOnCurve(curve, fraction), labelTone: 'lost' }
  const message = record.message as QuorumMessage
  const text = message.kind === 'request' ? 'request' : shortQuorumMessageLabel(message)
  const label = showsText ? `${text} lost` : ''
  const labelAt = clearOfOutline(curve, LOST_AFTER, replicaInvolvedInMessage(record, layout), layout)
  return { tone: 'lost', label, labelAt, labelTone: 'lost' }
}

/** Returns the point on the path at the fraction that `pathFractionOutsideOutlines` computes. */
function clearOfOutline(
  curve: BezierCurve,
  fraction: number,
  replica: QuorumNodeName,
  layout: QuorumStageLayout,
): Point {
  return pointOnCurve(curve, pathFractionOutsideOutlines(curve, fraction, replica, layout))
}

/**
 * Adjusts a position on a path between a client and a replica. The position moves toward the client until an item there
 * is clear of the quorum outlines. `half` is half the item's height.
 */
export function pathFractionOutsideOutlines(
  { from, to }: BezierCurve,
  fraction: number,
  replica: QuorumNodeName,
  { positions, radius, below, zoom, low }: QuorumStageLayout,
  half: number = LABEL_CLEARANCE,
): number {
  const { y } = positions.get(replica) as Point
  const outline = maxQuorumOutlinePadding(low)
  const isBelow = Math.max(from.y, to.y) > y + radius
  const edge = isBelow ? y + radius + below + (outline.below + half) * zoom : y - radius - (outline.above + half) * zoom
  const limit = (edge - from.y) / (to.y - from.y || 1)
  const isFromReplica = isBelow === from.y < to.y
  return isFromReplica ? Math.min(0.9, Math.max(fraction, limit)) : Math.max(0.1, Math.min(fraction, limit))
}

export const replicaInvolvedInMessage = ({ from, to }: MessageRecord, { positions }: QuorumStageLayout) =>
  (positions.has(to as QuorumNodeName) ? to : from) as QuorumNodeName

/**
 * Returns the arrow for a write with its outcome, a request, or a response with its value. Other messages, such as
 * acks, get no arrow of their own.
 */
function deliveredMessageShape(
  record: MessageRecord,
  curve: BezierCurve,
  layout: QuorumStageLayout,
  showsText: boolean,
  reply: 'acked' | 'refused' | undefined,
  read: ReadRepairPolicy,
): ShapeDetails | undefined {
  const message = record.message as QuorumMessage
  if (message.kind === 'write' || message.kind === 'repair') {
    const isRepair = message.kind === 'repair'
    const done = !isRepair ? 'acked' : read === 'writeBack' ? 'written back' : 'repaired'
    const word = showsText ? ` ${reply === 'acked' ? done : 'refused'}` : ''
    const label = reply === undefined ? '' : `${REPLY_SYMBOLS[reply]}${word}`
    const labelTone = reply === 'refused' ? 'refused' : 'plain'
    return {
      tone: 'plain',
      label,
      labelAt: clearOfOutline(curve, ACK_AT, record.to as QuorumNodeName, layout),
      labelTone,
      ...(reply && { reply }),
      ...(isRepair ? { repairs: true as const } : {}),
    }
  }
  if (message.kind === 'request')
    return { tone: 'plain', label: '', labelAt: pointOnCurve(curve, ACK_AT), labelTone: 'plain' }
  if (message.kind !== 'answer' && message.kind !== 'reply') return undefined
  const labelAt = clearOfOutline(curve, ANSWER_AT, record.from as QuorumNodeName, layout)
  return { tone: 'plain', label: shortQuorumMessageLabel(message), labelAt, labelTone: 'plain' }
}

const hasArrived = ({ endStep, lost }: MessageRecord, { cursor }: Frame<unknown>) =>
  endStep <= cursor && lost === undefined

/**
 * Whether the message was lost before the last step. A message that was lost in the last step is still drawn like a
 * message in flight.
 */
const isLost = ({ endStep, lost }: MessageRecord, { cursor }: Frame<unknown>) => lost !== undefined && endStep < cursor
