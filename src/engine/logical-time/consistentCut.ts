import type { EventHistory, LogicalEvent, MessageBetweenEvents } from './eventHistory.ts'

/**
 * A cut through a space-time diagram, as in the Chandy–Lamport snapshot algorithm. Entry i is the number of events of
 * node i that lie before the cut.
 */
export type EventCut = readonly number[]

export interface CutConsistencyResult {
  readonly isConsistent: boolean
  /** The messages that make the cut inconsistent: it includes the receive event but not the send event. */
  readonly receivedButNotSent: readonly MessageBetweenEvents[]
  /** The messages that are sent inside the cut and not received inside it. Lost messages are omitted. */
  readonly inFlight: readonly MessageBetweenEvents[]
}

function isInsideCut(cut: EventCut, event: LogicalEvent): boolean {
  return event.position <= (cut[event.nodeIndex] ?? 0)
}

export function checkCutConsistency(history: EventHistory, cut: EventCut): CutConsistencyResult {
  const receivedButNotSent: MessageBetweenEvents[] = []
  const inFlight: MessageBetweenEvents[] = []
  for (const message of history.messages) {
    const isSent = isInsideCut(cut, message.send)
    const isReceived = message.receive !== undefined && isInsideCut(cut, message.receive)
    if (isReceived && !isSent) receivedButNotSent.push(message)
    if (isSent && !isReceived && !message.isLost) inFlight.push(message)
  }
  return { isConsistent: receivedButNotSent.length === 0, receivedButNotSent, inFlight }
}

/** Returns the largest consistent cut inside `cut`: it keeps the events whose whole causal past is inside `cut`. */
export function largestConsistentCut(history: EventHistory, cut: EventCut): EventCut {
  const hasPastInside = ({ vector }: LogicalEvent) => vector.every((count, entry) => count <= (cut[entry] ?? 0))
  return history.eventsByNode.map((events) => events.findLastIndex(hasPastInside) + 1)
}
