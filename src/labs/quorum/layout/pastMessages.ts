import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  isRectClearOfObstacles,
  type PixelRect,
  type Point,
  pointOnCurve,
  rectCenteredAt,
  rectsOverlap,
} from '../../../scene/graphics/geometry.ts'
import type { DisplayedPutAndGet } from '../model/displayedOperations.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import type { QuorumMessageRecord } from '../model/typedFrame.ts'
import { formatShortQuorumMessageLabel, type ReadRepairPolicy } from '../text.ts'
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
  label: string
  readonly labelAt: Point

  /** The replica's reply to a write, once the client has received it. */
  readonly reply?: 'acked' | 'refused'
  /** Whether the message is a read repair. */
  readonly repairs?: boolean
}

const REPLY_SYMBOLS = { acked: '✓', refused: '✕' } as const

/** The position of an ack's label, as a fraction of the arrow's length. */
const ACK_AT = 0.5
/** The position of a response's label, as a fraction of the arrow's length. */
const ANSWER_AT = 0.55
/** The position of the cross that marks a lost message, as a fraction of the arrow's length. */
const LOST_AFTER = 0.4
/** The minimum distance from the center of an arrow's label to a quorum outline. */
const LABEL_CLEARANCE = 10
/** Arrows that are closer together or shorter than these limits show only a symbol instead of text. */
const MIN_SPACING_FOR_LABELS = 96
const MIN_LENGTH_FOR_LABELS = 50

/** Returns the arrows for the past messages of the displayed put and get. */
export function layOutPastMessages(
  frame: Frame,
  { put, get }: DisplayedPutAndGet,
  layout: QuorumStageLayout,
  read: ReadRepairPolicy | undefined,
  taken: readonly PixelRect[],
): PastMessageArrowShape[] {
  const showsText =
    layout.spacing >= MIN_SPACING_FOR_LABELS * layout.zoom && layout.clientGap >= MIN_LENGTH_FOR_LABELS * layout.zoom
  const records = [put, get].flatMap((item) => (item === undefined ? [] : messagesOfQuorumOperation(frame, item.id)))
  const hasArrived = ({ endStep, lost }: MessageRecord) => endStep <= frame.cursor && lost === undefined

  /** Returns the replica's reply to a write, if the client has received that reply. */
  function replyTo(write: QuorumMessageRecord): PastMessageArrowShape['reply'] {
    const reply = records.findLast(
      (other) =>
        other.from === write.to &&
        other.message.operation === write.message.operation &&
        ['ack', 'refused'].includes(other.message.kind) &&
        hasArrived(other),
    )
    return reply && (reply.message.kind === 'ack' ? 'acked' : 'refused')
  }

  /** Only lost messages, writes, requests and responses get an arrow. An ack appears as the label of its write. */
  function labelArrow(record: QuorumMessageRecord, curve: BezierCurve): ArrowLabel | undefined {
    const { message, lost, endStep } = record
    const { kind } = message
    const pointNear = (fraction: number) =>
      pointOnCurve(curve, findLabelPositionOutsideQuorums(curve, fraction, record, layout))
    const crossing = findWherePathCrossesPartition(curve, layout)
    // Hide a message that was delivered before the partition began. Its arrow would appear to cross the partition.
    if (crossing !== undefined && lost !== 'partition') return undefined
    // A message that was lost in the last step is still drawn like a message in flight.
    if (lost !== undefined && endStep < frame.cursor) {
      // The partition's zigzag line already explains the loss, so no label is needed.
      if (crossing !== undefined) return { label: '', labelAt: pointOnCurve(curve, crossing) }
      const text = kind === 'request' ? 'request' : formatShortQuorumMessageLabel(message)
      return { label: showsText ? `${text} lost` : '', labelAt: pointNear(LOST_AFTER) }
    }
    if (!hasArrived(record) || layout.dense) return undefined
    if (kind === 'request') return { label: '', labelAt: pointOnCurve(curve, ACK_AT) }
    if (kind === 'answer' || kind === 'reply')
      return { label: formatShortQuorumMessageLabel(message), labelAt: pointNear(ANSWER_AT) }
    if (kind !== 'write' && kind !== 'repair') return undefined
    const reply = replyTo(record)
    const done = kind === 'write' ? 'acked' : read === 'writeBack' ? 'written back' : 'repaired'
    const word = showsText ? ` ${reply === 'acked' ? done : 'refused'}` : ''
    return {
      label: reply ? REPLY_SYMBOLS[reply] + word : '',
      labelAt: pointNear(ACK_AT),
      reply,
      repairs: kind === 'repair',
    }
  }
  // If one client has done both the put and the get, their arrows use the same paths. There is space for only one label
  // on each, so the labels of a finished, earlier put are hidden.
  const isOver = put !== undefined && put.status !== 'pending' && put.client === get?.client
  const isHidden = ({ operation }: QuorumMessage) => isOver && put.id < get.id && operation === put.id
  // A message in flight draws its own line, so skip its path.
  const busy = new Set(frame.inFlight.map(undirectedLinkId))
  const shapes = new Map<string, PastMessageArrowShape>()
  for (const record of records) {
    const { id, from, to, message, lost } = record
    const name = `${from} ${to} ${message.kind}`
    const curve = quorumMessagePath(from, to, layout)
    if (curve === undefined || !isToOrFromClient(record, layout)) continue
    if (shapes.has(name) || busy.has(undirectedLinkId(record))) continue
    const shape = labelArrow(record, curve)
    if (shape === undefined) continue
    const label = isHidden(message) ? '' : shape.label
    shapes.set(name, { ...shape, name, message: id, curve, tone: lost ? 'lost' : 'plain', label })
  }
  // If a get repaired a replica, the repair's label replaces the label of that replica's response.
  for (const { name, repairs } of shapes.values()) {
    const [client, replica] = name.split(' ')
    const answer = repairs && shapes.get(`${replica} ${client} answer`)
    if (answer) answer.label = ''
  }
  const arrows = [...shapes.values()]
  // Hide the labels while messages between replicas are in flight, because the arcs of those messages cross the labels.
  if (frame.inFlight.some((record) => !isToOrFromClient(record, layout))) for (const arrow of arrows) arrow.label = ''
  removeOverlappingLabels(arrows, layout, taken)
  return arrows
}

/** The font size of an arrow's label, before zoom. */
const FONT_SIZE = 14.5
/** The minimum horizontal gap between two labels. */
const LABEL_GAP = 22
const LINE_HEIGHT = 17

/**
 * Where two labels overlap, keeps only the label of the later message. Labels must also stay out of the rectangles in
 * `taken`. An ack's label is shortened to its symbol, and is removed only if it still does not fit.
 */
function removeOverlappingLabels(
  arrows: readonly PastMessageArrowShape[],
  { zoom }: QuorumStageLayout,
  taken: readonly PixelRect[],
): void {
  const kept: PastMessageArrowShape[] = []
  const boundsOf = ({ label, labelAt }: PastMessageArrowShape, gap = 0) =>
    rectCenteredAt(labelAt, estimateTextWidth(label, FONT_SIZE * zoom) + gap, LINE_HEIGHT * zoom)
  const isCrowded = (shape: PastMessageArrowShape) =>
    !isRectClearOfObstacles(boundsOf(shape), taken) ||
    kept.some((other) => rectsOverlap(boundsOf(other, LABEL_GAP), boundsOf(shape, LABEL_GAP)))
  for (const arrow of arrows.toReversed()) {
    if (arrow.label === '') continue
    if (arrow.reply && isCrowded(arrow)) arrow.label = REPLY_SYMBOLS[arrow.reply]
    if (isCrowded(arrow)) arrow.label = ''
    else kept.push(arrow)
  }
}

/** Whether a message is between a client and a replica. */
export const isToOrFromClient = ({ from, to }: MessageRecord, { boxes }: QuorumStageLayout): boolean =>
  boxes.has(from as QuorumNodeName) || boxes.has(to as QuorumNodeName)

/** Returns a string that identifies the two nodes of a message. It is the same for both directions. */
export const undirectedLinkId = ({ from, to }: MessageRecord): string => [from, to].map(String).sort().join(' ')

type ArrowLabel = Pick<PastMessageArrowShape, 'label' | 'labelAt' | 'reply' | 'repairs'>

/** Returns the fraction of a path at which it crosses a line of the current partition, if any. */
export function findWherePathCrossesPartition(
  { from, to }: BezierCurve,
  layout: QuorumStageLayout,
): number | undefined {
  const x = layout.partitionXs.find((at) => Math.sign(at - from.x) === -Math.sign(at - to.x))
  return x && (x - from.x) / (to.x - from.x)
}

/**
 * Returns the position for a label on the path between a client and a replica, as a fraction of the path. It is the
 * preferred `fraction`, moved toward the client if the label would cover a quorum outline. `half` is half the label's
 * height.
 */
export function findLabelPositionOutsideQuorums(
  { from, to }: BezierCurve,
  fraction: number,
  record: QuorumMessageRecord,
  { positions, radius, below, zoom, low }: QuorumStageLayout,
  half = LABEL_CLEARANCE,
): number {
  const { y } = (positions.get(record.to) ?? positions.get(record.from)) as Point
  const outline = maxQuorumOutlinePadding(low)
  const isBelow = Math.max(from.y, to.y) > y + radius
  const edge = isBelow ? y + radius + below + (outline.below + half) * zoom : y - radius - (outline.above + half) * zoom
  const limit = (edge - from.y) / (to.y - from.y || 1)
  const isFromReplica = isBelow === from.y < to.y
  return isFromReplica ? Math.min(0.9, Math.max(fraction, limit)) : Math.max(0.1, Math.min(fraction, limit))
}
