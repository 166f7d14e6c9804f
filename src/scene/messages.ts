import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Frame } from '../engine/record/frame.ts'
import { isRoutine, type MessageRecord } from '../engine/record/step.ts'
import { wordOf } from '../engine/run/eventNames.ts'

/**
 * How a message looks: the sentence speaks of it and it is vivid; it arrives next and has an outline; it waits its
 * turn; the last step lost it.
 */
export type MessageTone = 'told' | 'next' | 'waiting' | 'lost'

/** What every view of a message must agree on. */
export interface MessageLook {
  readonly tone: MessageTone
  /** The next step ends its way: it goes on when that step is taken. */
  readonly arrives: boolean
  /** The last step sent it: it sets out when that step is taken. */
  readonly sentNow: boolean
  /** It came as far as its receiver, which was down. */
  readonly lostAtReceiver: boolean
}

export interface ShownMessage {
  readonly record: MessageRecord
  readonly look: MessageLook
}

/** The messages that a frame shows, in the order of their sending: those on their way, then those just lost. */
export function shownMessages(frame: Frame<unknown>): ShownMessage[] {
  const told = new Set(toldMessages(frame).map(({ id }) => id))
  const arriving = arrivingMessage(frame)
  const look = (record: MessageRecord, lost: boolean): MessageLook => ({
    tone: lost ? 'lost' : told.has(record.id) ? 'told' : record.id === arriving ? 'next' : 'waiting',
    arrives: record.id === arriving,
    sentNow: record.sentStep === frame.cursor,
    lostAtReceiver: lost && record.lost === 'receiverDown',
  })
  return [
    ...frame.inFlight.map((record) => ({ record, look: look(record, false) })),
    ...frame.lostNow.map((record) => ({ record, look: look(record, true) })),
  ]
}

/**
 * The messages on their way of which the sentence speaks: what the last step says that it sent, and what it did
 * something to. A message whose arrival is routine is spoken of only where the sentence quotes a call, and it is of the
 * one kind that the step has sent: a round of probes, say.
 */
export function toldMessages({ last, inFlight, recording }: Frame<unknown>): MessageRecord[] {
  if (last === undefined) return []
  const sends =
    last.notes.some((note) => note.sends !== undefined || note.says !== undefined) || last.kind === 'duplicate'
  const quotes = last.notes.some((note) => note.sends?.some((part) => typeof part === 'object' && 'call' in part))
  const isQuoted = quotes && new Set(last.sent.map((id) => wordOf(recording.message(id)?.message))).size === 1
  return inFlight.filter(({ id, sentStep, endStep }) => {
    if (id === last.messageId) return true
    const end = recording.step(endStep)
    return sends && sentStep === last.index && (isQuoted || end === undefined || !isRoutine(end))
  })
}

/** The message whose way the next step ends, if it does. */
export function arrivingMessage({ next }: Frame<unknown>): MessageId | undefined {
  const ends = next?.kind === 'message' || next?.kind === 'lost' || next?.kind === 'deliver'
  return ends ? (next.messageId ?? undefined) : undefined
}

/**
 * Orders messages by how much the frame is about them, the first above all: that gets the best place, stands over the
 * others, and keeps its words where the others lose theirs.
 */
export function byImportance(a: MessageLook, b: MessageLook): number {
  return importance(b) - importance(a)
}

function importance({ tone, arrives }: MessageLook): number {
  return { told: arrives ? 4 : 3, lost: 2, next: 1, waiting: 0 }[tone]
}
