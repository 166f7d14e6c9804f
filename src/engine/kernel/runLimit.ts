import { formatWithSeparators } from '../text/plural.ts'

/**
 * The fixed part of the limit on pending messages and timers; the rest grows with the number of nodes. It is far more
 * than a correct run needs, and still fits in the memory of a browser tab.
 */
const BASE_PENDING_EVENTS = 250_000
/**
 * The extra pending events that are allowed per node. It covers a Chord node that has a timer and a request pending for
 * each of its 32 fingers.
 */
const PENDING_EVENTS_PER_NODE = 80

/** Returns the maximum number of messages and timers that may be pending at once in a run with this many nodes. */
export function maxPendingEvents(nodeCount: number): number {
  return BASE_PENDING_EVENTS + PENDING_EVENTS_PER_NODE * nodeCount
}

/** Thrown to stop a run before it exhausts the memory. The cause is the scenario, not a bug. */
export class PendingEventLimitError extends Error {
  constructor(step: number, limit: number) {
    super(
      `The run was stopped at step ${step}, because more than ${formatWithSeparators(limit)} messages and timers ` +
        'were pending. Lower network.duplication, or start fewer operations at the same time.',
    )
  }
}
