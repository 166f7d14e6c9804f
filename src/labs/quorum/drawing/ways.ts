import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { type BezierCurve, type Point, pointOnCurve } from '../../../scene/geometry.ts'
import { messagesOf } from '../picture/operationMessages.ts'
import type { Shown } from '../picture/shown.ts'
import { type ReadPolicy, shortLabel } from '../words.ts'
import type { StageLayout } from './layout.ts'
import { covers, type Room } from './room.ts'
import { outermost } from './setReach.ts'
import { wayBetween } from './wayBetween.ts'

/** The arrow of a message that has arrived or was lost. */
export interface WayMark {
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

const REPLY_SIGNS = { acked: '✓', refused: '✕' } as const

/** The positions of the labels and of the end of a lost message, as fractions of the path. */
const ACK_AT = 0.5
const ANSWER_AT = 0.55
const LOST_AFTER = 0.4
/** The distance from a quorum outline, which may carry a label, to the center of a label on an arrow. */
const WORDS = 10
/** Arrows that are closer together or shorter than these limits show only a symbol instead of text. */
const WORDY = 96
const ROOM = 50

/** Returns the arrows for the past messages of the displayed put and get. */
export function wayMarks(
  frame: Frame<unknown>,
  { put, get }: Shown,
  layout: StageLayout,
  read: ReadPolicy,
  taken: readonly Room[],
): WayMark[] {
  const isWordy = layout.spacing >= WORDY * layout.zoom && layout.clientGap >= ROOM * layout.zoom
  const records = [put, get].flatMap((one) => (one === undefined ? [] : messagesOf(frame, one.id)))
  const replies = repliesTo(records, frame)
  // A client's put and get use the same paths, which have space for the labels of only one operation.
  const isOver = put !== undefined && put.status !== 'pending' && put.client === get?.client
  const hidden = isOver && put.id < get.id ? put.id : undefined
  // A message in flight draws its own line, so skip its path.
  const busy = new Set(frame.inFlight.map(endsOf))
  const marks = new Map<string, WayMark>()
  for (const record of records) {
    const name = `${record.from} ${record.to} ${(record.message as QuorumMessage).kind}`
    const curve = wayBetween(record.from as QuorumNodeName, record.to as QuorumNodeName, layout)
    if (curve === undefined || marks.has(name) || busy.has(endsOf(record)) || !isAsked(record, layout)) continue
    // Hide a message that was sent before the partition, because it would appear to cross the partition.
    if (record.lost !== 'partition' && cutOn(curve, layout) !== undefined) continue
    const mark = isLost(record, frame)
      ? lostMark(record, curve, layout, isWordy)
      : hasArrived(record, frame) && !layout.dense
        ? arrivedMark(record, curve, layout, isWordy, replies.get(replyName(record, record.to)), read)
        : undefined
    if (mark === undefined) continue
    const isPast = hidden !== undefined && (record.message as QuorumMessage).operation === hidden
    marks.set(name, { name, message: record.id, curve, ...mark, ...(isPast ? { label: '' } : {}) })
  }
  // If a get repaired a replica, the repair's label replaces the label of that replica's response.
  for (const { name, repairs } of marks.values()) {
    const answer = repairs && marks.get(`${name.split(' ').slice(0, 2).reverse().join(' ')} answer`)
    if (answer) marks.set(answer.name, { ...answer, label: '' })
  }
  thinOut(marks, layout, taken)
  // Hide the labels while messages between replicas are in flight, because their arcs cross the labels.
  const isQuiet = frame.inFlight.some((record) => !isAsked(record, layout))
  return [...marks.values()].map((mark) => (isQuiet ? { ...mark, label: '' } : mark))
}

/** The width of one character and the height of a label, before zoom. */
const LETTER = 7.6
const LINE = 17

/**
 * Removes overlapping labels, keeping the label of the later message. An ack's label is first shortened to its symbol.
 * Labels also avoid the `taken` areas.
 */
function thinOut(marks: Map<string, WayMark>, layout: StageLayout, taken: readonly Room[]): void {
  const kept: WayMark[] = []
  const roomOf = ({ label, labelAt }: WayMark): Room => ({
    ...labelAt,
    width: LETTER * label.length * layout.zoom,
    height: LINE * layout.zoom,
  })
  const isCrowded = (mark: WayMark) =>
    taken.some((room) => covers(room, roomOf(mark))) ||
    kept.some(
      ({ labelAt, label }) =>
        Math.abs(labelAt.y - mark.labelAt.y) < LINE * layout.zoom &&
        Math.abs(labelAt.x - mark.labelAt.x) <
          (LETTER * (label.length + mark.label.length) * layout.zoom) / 2 + 3 * LETTER,
    )
  for (const mark of [...marks.values()].reverse()) {
    if (mark.label === '') continue
    const shorter = [mark.label, ...(mark.reply ? [REPLY_SIGNS[mark.reply]] : []), '']
    const label = shorter.find((text) => text === '' || !isCrowded({ ...mark, label: text })) as string
    const thinned = { ...mark, label }
    if (label !== mark.label) marks.set(mark.name, thinned)
    if (label !== '') kept.push(thinned)
  }
}

/** Whether a message is between a client and a replica. */
export const isAsked = ({ from, to }: MessageRecord, { boxes }: StageLayout): boolean =>
  boxes.has(from as QuorumNodeName) || boxes.has(to as QuorumNodeName)

/** Returns a key for the two ends of a message that is the same in both directions. */
export const endsOf = ({ from, to }: MessageRecord): string => [from, to].map(String).sort().join(' ')

/** Returns each replica's ack or refusal, if the client has received it. */
function repliesTo(records: readonly MessageRecord[], frame: Frame<unknown>): Map<string, 'acked' | 'refused'> {
  return new Map(
    records.flatMap((record) => {
      const { kind } = record.message as QuorumMessage
      const isReply = (kind === 'ack' || kind === 'refused') && hasArrived(record, frame)
      return isReply ? [[replyName(record, record.from), kind === 'ack' ? 'acked' : kind] as const] : []
    }),
  )
}

/** Returns the key for a replica's reply to an operation. */
const replyName = ({ message }: MessageRecord, replica: Address) => `${(message as QuorumMessage).operation} ${replica}`

type Mark = Omit<WayMark, 'name' | 'message' | 'curve'>

/** Returns the x coordinate at which a path crosses a line of the current partition, if any. */
export const cutOn = ({ from, to }: BezierCurve, { partitionXs }: StageLayout): number | undefined =>
  partitionXs.find((at) => Math.sign(at - from.x) === -Math.sign(at - to.x))

function lostMark(record: MessageRecord, curve: BezierCurve, layout: StageLayout, isWordy: boolean): Mark {
  const { x } = curve.to
  const cut = cutOn(curve, layout)
  // The zigzag line already explains the loss, so no label is needed.
  if (cut !== undefined && record.lost === 'partition')
    return {
      tone: 'lost',
      label: '',
      labelAt: pointOnCurve(curve, (cut - curve.from.x) / (x - curve.from.x)),
      labelTone: 'lost',
    }
  const message = record.message as QuorumMessage
  const words = message.kind === 'request' ? 'request' : shortLabel(message)
  const label = isWordy ? `${words} lost` : ''
  const labelAt = clearOfOutline(curve, LOST_AFTER, replicaOf(record, layout), layout)
  return { tone: 'lost', label, labelAt, labelTone: 'lost' }
}

/** Returns the point on the path at the fraction that `fractionClearOfOutlines` computes. */
function clearOfOutline(curve: BezierCurve, part: number, replica: QuorumNodeName, layout: StageLayout): Point {
  return pointOnCurve(curve, clearPart(curve, part, replica, layout))
}

/**
 * Adjusts a position on a path between a client and a replica. The position moves toward the client until an item there
 * is clear of the quorum outlines. `half` is half the item's height.
 */
export function clearPart(
  { from, to }: BezierCurve,
  part: number,
  replica: QuorumNodeName,
  { positions, radius, below, zoom, low }: StageLayout,
  half: number = WORDS,
): number {
  const { y } = positions.get(replica) as Point
  const outline = outermost(low)
  const isBelow = Math.max(from.y, to.y) > y + radius
  const edge = isBelow ? y + radius + below + (outline.below + half) * zoom : y - radius - (outline.above + half) * zoom
  const limit = (edge - from.y) / (to.y - from.y || 1)
  const isFromReplica = isBelow === from.y < to.y
  return isFromReplica ? Math.min(0.9, Math.max(part, limit)) : Math.max(0.1, Math.min(part, limit))
}

export const replicaOf = ({ from, to }: MessageRecord, { positions }: StageLayout) =>
  (positions.has(to as QuorumNodeName) ? to : from) as QuorumNodeName

/**
 * Returns the arrow for a write with its outcome, a request, or a response with its value. Other messages, such as
 * acks, get no arrow of their own.
 */
function arrivedMark(
  record: MessageRecord,
  curve: BezierCurve,
  layout: StageLayout,
  isWordy: boolean,
  reply: 'acked' | 'refused' | undefined,
  read: ReadPolicy,
): Mark | undefined {
  const message = record.message as QuorumMessage
  if (message.kind === 'write' || message.kind === 'repair') {
    const isRepair = message.kind === 'repair'
    const done = !isRepair ? 'acked' : read === 'writeBack' ? 'written back' : 'repaired'
    const word = isWordy ? ` ${reply === 'acked' ? done : 'refused'}` : ''
    const label = reply === undefined ? '' : `${REPLY_SIGNS[reply]}${word}`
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
  return { tone: 'plain', label: shortLabel(message), labelAt, labelTone: 'plain' }
}

const hasArrived = ({ endStep, lost }: MessageRecord, { cursor }: Frame<unknown>) =>
  endStep <= cursor && lost === undefined

/** Whether the message was lost before the last step. A message lost in the last step is still drawn as a capsule. */
const isLost = ({ endStep, lost }: MessageRecord, { cursor }: Frame<unknown>) => lost !== undefined && endStep < cursor
