import type { EventHistory, LogicalEvent } from './eventHistory.ts'

/** How a first event relates to a second event. */
export type CausalOrder = 'same' | 'before' | 'after' | 'concurrent'

/** Whether a chain of events and messages leads from `first` to `second`. No event happens before itself. */
export function happensBefore(first: LogicalEvent, second: LogicalEvent): boolean {
  return first.index !== second.index && first.position <= (second.vector[first.nodeIndex] as number)
}

export function causalOrderOf(first: LogicalEvent, second: LogicalEvent): CausalOrder {
  if (first.index === second.index) return 'same'
  if (happensBefore(first, second)) return 'before'
  return happensBefore(second, first) ? 'after' : 'concurrent'
}

/**
 * Returns a chain from `first` to `second`, including both, or undefined if `first` does not happen before `second`.
 * Each event in the chain is either a later event at the same node or the receipt of the previous event's message.
 */
export function findCausalPath(
  history: EventHistory,
  first: LogicalEvent,
  second: LogicalEvent,
): LogicalEvent[] | undefined {
  if (!happensBefore(first, second)) return undefined
  const path = [second]
  let current = second
  while (current.nodeIndex !== first.nodeIndex) {
    // A node learns of another node's event only from a message, so this is a receive event.
    const receive = history.eventsByNode[current.nodeIndex]?.find((event) =>
      happensBefore(first, event),
    ) as LogicalEvent
    if (receive !== current) path.push(receive)
    current = receive.messages[0]?.send as LogicalEvent
    path.push(current)
  }
  if (current !== first) path.push(first)
  return path.reverse()
}
