import type { MessageId } from '../../engine/kernel/instruction.ts'
import type { Recording } from '../../engine/record/recording.ts'
import type { MessageRecord } from '../../engine/record/step.ts'
import { idsOfItems } from '../../engine/text/collections.ts'
import { sliceSortedListByKeyRange } from '../../scene/timeline/stepAxis.ts'
import type { LoadedRun } from '../session/openRun.ts'
import { isRoutineMessage } from './mainMoves.ts'
import { findDrawnStep } from './stepPlan.ts'
import { listStepsVisitedInKeyStepMode } from './stops.ts'

/** The content of a sequence diagram: the steps after step `from`, up to step `to`. */
export interface MessagesOfSteps {
  readonly from: number
  readonly to: number
  /** The messages that these steps send, in sending order and without the background messages. */
  readonly messages: readonly MessageRecord[]
  /** The messages of earlier steps that arrive in these steps. */
  readonly sentEarlier: readonly MessageRecord[]
  readonly backgroundCount: number
}

const shownMessagesByRecording = new WeakMap<
  Recording,
  { readonly length: number; readonly ids: ReadonlySet<MessageId> }
>()

/**
 * Returns the messages that are not background messages. A routine step may relay an important message, as a datanode
 * relays an acknowledgment. So the causes and the effects of an important message count too.
 */
function findShownMessages(recording: Recording): ReadonlySet<MessageId> {
  const { messages, length } = recording
  const known = shownMessagesByRecording.get(recording)
  if (known?.length === length) return known.ids
  const causeOf = ({ sentStep }: MessageRecord) => recording.step(sentStep)?.messageId ?? undefined
  const important = idsOfItems(messages.filter((record) => !isRoutineMessage(record, recording)))
  const [withEffects, withCauses] = [
    new Set<MessageId | undefined>(important),
    new Set<MessageId | undefined>(important),
  ]
  for (const record of messages) if (withEffects.has(causeOf(record))) withEffects.add(record.id)
  for (const record of messages.toReversed()) if (withCauses.has(record.id)) withCauses.add(causeOf(record))
  const ids = new Set(idsOfItems(messages).filter((id) => withEffects.has(id) || withCauses.has(id)))
  shownMessagesByRecording.set(recording, { length, ids })
  return ids
}

function withoutBackground(recording: Recording, all: Omit<MessagesOfSteps, 'backgroundCount'>): MessagesOfSteps {
  const shown = findShownMessages(recording)
  const [messages = [], sentEarlier = []] = [all.messages, all.sentEarlier].map((list) =>
    list.filter(({ id }) => shown.has(id)),
  )
  const backgroundCount = all.messages.length + all.sentEarlier.length - messages.length - sentEarlier.length
  return { ...all, messages, sentEarlier, backgroundCount }
}

export function listMessagesOfRun(recording: Recording, length: number): MessagesOfSteps {
  const sent = sliceSortedListByKeyRange(recording.messages, 0, length, ({ sentStep }) => sentStep)
  return withoutBackground(recording, { from: 0, to: length, messages: sent, sentEarlier: [] })
}

/** Returns the messages that are sent, delivered or lost between the figures of the previous key step and this one. */
export function listMessagesOfKeyStep(opened: LoadedRun, keyStep: number): MessagesOfSteps {
  const { recording } = opened
  const previous = listStepsVisitedInKeyStepMode(opened).findLast((step) => step < keyStep) ?? 0
  const [from, to] = [findDrawnStep(opened, previous, 'keySteps'), findDrawnStep(opened, keyStep, 'keySteps')]
  // A key step with `in_flight` is about its message, even if an earlier key step has sent it.
  const arriving = recording.inFlightAt(from).filter(({ endStep }) => endStep <= keyStep)
  const sent = sliceSortedListByKeyRange(recording.messages, from + 1, to, ({ sentStep }) => sentStep)
  return withoutBackground(recording, { from, to, messages: sent, sentEarlier: arriving })
}
