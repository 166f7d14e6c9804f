import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { Name, QuorumMessage } from '../../../protocols/quorum/messages.ts'
import { type Curve, type Point, pointAt } from '../../../scene/geometry.ts'
import { messagesOf } from '../picture/operationMessages.ts'
import type { Shown } from '../picture/shown.ts'
import { type ReadPolicy, shortLabel } from '../words.ts'
import type { StageLayout } from './layout.ts'
import { covers, type Room } from './room.ts'
import { outermost } from './setReach.ts'
import { wayBetween } from './wayBetween.ts'

/** The way of a message that has arrived, or was lost. */
export interface WayMark {
  readonly name: string
  /** The message that went along it. */
  readonly message: MessageId
  readonly curve: Curve
  readonly tone: 'plain' | 'lost'
  /** What came of it, or what it said: that it was acked or refused, a value, what was lost. */
  readonly label: string
  readonly labelAt: Point
  readonly labelTone: 'plain' | 'refused' | 'lost'
  /** The replica's reply to a write, once the client has received it. */
  readonly reply?: 'acked' | 'refused'
  /** A get brought a replica what it lacked. */
  readonly repairs?: true
}

const REPLY_SIGNS = { acked: '✓', refused: '✕' } as const

/** Where the words stand on a way, and where a lost message ends, in parts of the way. */
const ACK_AT = 0.5
const ANSWER_AT = 0.55
const LOST_AFTER = 0.4
/** From the outline of a set, with the label that can stand on it, to the middle of words on a way. */
const WORDS = 10
/** Ways nearer to each other than this have room for a mark, but not for words; so do shorter ones than the next. */
const WORDY = 96
const ROOM = 50

/** The ways of the shown operations' past messages. */
export function wayMarks(
  frame: Frame<unknown>,
  { put, get }: Shown,
  layout: StageLayout,
  read: ReadPolicy,
  taken: readonly Room[],
): WayMark[] {
  const isWordy = layout.spacing >= WORDY * layout.zoom && layout.reach >= ROOM * layout.zoom
  const records = [put, get].flatMap((one) => (one === undefined ? [] : messagesOf(frame, one.id)))
  const replies = repliesTo(records, frame)
  // Both operations of one client have the same ways, which have room for the words about one.
  const isOver = put !== undefined && put.status !== 'pending' && put.client === get?.client
  const hidden = isOver && put.id < get.id ? put.id : undefined
  // Where a message is on its way, its own line is drawn.
  const busy = new Set(frame.inFlight.map(endsOf))
  const marks = new Map<string, WayMark>()
  for (const record of records) {
    const name = `${record.from} ${record.to} ${(record.message as QuorumMessage).kind}`
    const curve = wayBetween(record.from as Name, record.to as Name, layout)
    if (curve === undefined || marks.has(name) || busy.has(endsOf(record)) || !isAsked(record, layout)) continue
    // What went over before the cut would look as if it went through it.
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
  // Where a get has repaired a replica, what that answered gives its place to the words about the repair.
  for (const { name, repairs } of marks.values()) {
    const answer = repairs && marks.get(`${name.split(' ').slice(0, 2).reverse().join(' ')} answer`)
    if (answer) marks.set(answer.name, { ...answer, label: '' })
  }
  thinOut(marks, layout, taken)
  // The arcs between replicas run where the words stand.
  const isQuiet = frame.inFlight.some((record) => !isAsked(record, layout))
  return [...marks.values()].map((mark) => (isQuiet ? { ...mark, label: '' } : mark))
}

/** Width of a letter on a way, and the height of a line, before zoom. */
const LETTER = 7.6
const LINE = 17

/**
 * Of words that would stand on each other, those about the later message stay; of an ack its sign does. None stand on what
 * is `taken`.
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
  boxes.has(from as Name) || boxes.has(to as Name)

/** The two ends of a message's way, whichever it goes. */
export const endsOf = ({ from, to }: MessageRecord): string => [from, to].map(String).sort().join(' ')

/** Whether each replica has acked or refused, as far as its client has heard. */
function repliesTo(records: readonly MessageRecord[], frame: Frame<unknown>): Map<string, 'acked' | 'refused'> {
  return new Map(
    records.flatMap((record) => {
      const { kind } = record.message as QuorumMessage
      const isReply = (kind === 'ack' || kind === 'refused') && hasArrived(record, frame)
      return isReply ? [[replyName(record, record.from), kind === 'ack' ? 'acked' : kind] as const] : []
    }),
  )
}

/** Names the reply of a replica to an operation. */
const replyName = ({ message }: MessageRecord, replica: Address) => `${(message as QuorumMessage).operation} ${replica}`

type Mark = Omit<WayMark, 'name' | 'message' | 'curve'>

/** Where a way crosses a cut of now, as an x of the stage. */
export const cutOn = ({ from, to }: Curve, { cuts }: StageLayout): number | undefined =>
  cuts.find((at) => Math.sign(at - from.x) === -Math.sign(at - to.x))

function lostMark(record: MessageRecord, curve: Curve, layout: StageLayout, isWordy: boolean): Mark {
  const { x } = curve.to
  const cut = cutOn(curve, layout)
  // At a cut the torn line says it.
  if (cut !== undefined && record.lost === 'partition')
    return {
      tone: 'lost',
      label: '',
      labelAt: pointAt(curve, (cut - curve.from.x) / (x - curve.from.x)),
      labelTone: 'lost',
    }
  const message = record.message as QuorumMessage
  const words = message.kind === 'request' ? 'request' : shortLabel(message)
  const label = isWordy ? `${words} lost` : ''
  const labelAt = clearOfOutline(curve, LOST_AFTER, replicaOf(record, layout), layout)
  return { tone: 'lost', label, labelAt, labelTone: 'lost' }
}

/** The point at a part of the way between a client and a replica, as `clearPart` has it. */
function clearOfOutline(curve: Curve, part: number, replica: Name, layout: StageLayout): Point {
  return pointAt(curve, clearPart(curve, part, replica, layout))
}

/**
 * A part of the way between a client and a replica, or so much nearer to the client that what stands there is clear
 * of the outlines of sets. `half` is half its height.
 */
export function clearPart(
  { from, to }: Curve,
  part: number,
  replica: Name,
  { places, radius, below, zoom, low }: StageLayout,
  half: number = WORDS,
): number {
  const { y } = places.get(replica) as Point
  const outline = outermost(low)
  const isBelow = Math.max(from.y, to.y) > y + radius
  const edge = isBelow ? y + radius + below + (outline.below + half) * zoom : y - radius - (outline.above + half) * zoom
  const limit = (edge - from.y) / (to.y - from.y || 1)
  const isFromReplica = isBelow === from.y < to.y
  return isFromReplica ? Math.min(0.9, Math.max(part, limit)) : Math.max(0.1, Math.min(part, limit))
}

/** The replica at one of a message's ends. */
export const replicaOf = ({ from, to }: MessageRecord, { places }: StageLayout) =>
  (places.has(to as Name) ? to : from) as Name

/**
 * A write with what came of it, or an answer with what it says. The other messages have no line of their own: the
 * words on a way speak of the message that went along its arrow.
 */
function arrivedMark(
  record: MessageRecord,
  curve: Curve,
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
      labelAt: clearOfOutline(curve, ACK_AT, record.to as Name, layout),
      labelTone,
      ...(reply && { reply }),
      ...(isRepair ? { repairs: true as const } : {}),
    }
  }
  if (message.kind === 'request')
    return { tone: 'plain', label: '', labelAt: pointAt(curve, ACK_AT), labelTone: 'plain' }
  if (message.kind !== 'answer' && message.kind !== 'reply') return undefined
  const labelAt = clearOfOutline(curve, ANSWER_AT, record.from as Name, layout)
  return { tone: 'plain', label: shortLabel(message), labelAt, labelTone: 'plain' }
}

const hasArrived = ({ endStep, lost }: MessageRecord, { cursor }: Frame<unknown>) =>
  endStep <= cursor && lost === undefined

/** Lost for some time: what the last step lost is still drawn as a message. */
const isLost = ({ endStep, lost }: MessageRecord, { cursor }: Frame<unknown>) => lost !== undefined && endStep < cursor
