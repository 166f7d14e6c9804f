// Automatic repair sends hundreds of messages. The clock slows down only for those that change a neighbor or serve the user.

import type { Recording } from '../../../engine/record/recording.ts'
import type { MessageRecord, Step } from '../../../engine/record/step.ts'
import { haveSameItemsInOrder } from '../../../engine/text/collections.ts'
import type { ChordMessage, ChordState, ChordTimer } from '../../../protocols/chord/messages.ts'
import { successorListOf } from '../../../protocols/chord/state.ts'
import { findPendingRequest } from '../../../protocols/dht/pendingRequests.ts'
import type { WatchedWait } from '../../../scene/builder/clockSchedule.ts'
import { listActionStarts } from '../model/actionStarts.ts'
import { getChordQueryFromMessage } from '../model/getChordQueryFromMessage.ts'
import { isFingerRequest } from '../model/ringTruth.ts'
import type { ChordFrame } from '../typedRun.ts'

/** The playback times of an action's first timeouts. All later timeouts take the last of these times. */
const TIMEOUTS_ms = [3000, 2500, 700] as const

const changesNeighbors = ({ before, after }: Step<ChordState>): boolean =>
  before !== undefined &&
  after !== undefined &&
  (before.predecessor !== after.predecessor || !haveSameItemsInOrder(successorListOf(before), successorListOf(after)))

export function isChordMessageFollowed(record: MessageRecord, recording: ChordFrame['recording']): boolean {
  const message = record.message as ChordMessage
  const query = getChordQueryFromMessage(message)
  if (query) return query.do !== 'finger'
  if (['join', 'joined', 'transfer', 'leaving'].includes(message.kind)) return true
  const arrival = recording.step(record.endStep)
  if (arrival === undefined || message.kind === 'ack') return false
  if (record.lost !== undefined || changesNeighbors(arrival)) return true
  const isQuestion = message.kind === 'askPredecessor' || message.kind === 'askSuccessors'
  const reply = isQuestion ? recording.message(arrival.sent[0] ?? -1) : undefined
  return reply !== undefined && isChordMessageFollowed(reply, recording)
}

/** Returns the waits that end in a timeout, except those of finger lookups. */
export function listChordTimeouts(recording: Recording<ChordState>): WatchedWait[] {
  const starts = listActionStarts(recording, recording.length)
  const counts = new Map<Step | undefined, number>()
  return recording.timers.flatMap(({ seq, timer, setStep, endStep }) => {
    const [end, payload] = [recording.step(endStep), timer as ChordTimer]
    if (end?.kind !== 'timer' || end.timerSeq !== seq || end.before === undefined) return []
    const request = 'request' in payload ? findPendingRequest(end.before, payload.request) : undefined
    if (request ? isFingerRequest(request) : payload.kind !== 'unanswered') return []
    const action = starts.findLast(({ index }) => index <= setStep)
    const count = counts.get(action) ?? 0
    counts.set(action, count + 1)
    return { startStep: setStep, endStep, duration_ms: TIMEOUTS_ms[count] ?? TIMEOUTS_ms[2] }
  })
}
