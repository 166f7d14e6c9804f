import type { Microseconds } from '../kernel/time.ts'

/**
 * Keeps the messages from one node to another in their sending order. Nodes are identified by their indices. Events
 * with the same time run in the order in which they were created, so a message only must not arrive earlier than the
 * message before it.
 */
export class FifoChannels {
  readonly #lastArrivals = new Map<string, Microseconds>()

  /** Appends a message to its channel. Returns `dueAt`, or a later time if the message would overtake another. */
  schedule(from: number, to: number, dueAt: Microseconds): Microseconds {
    const channel = `${from}>${to}`
    const arrival = Math.max(dueAt, this.#lastArrivals.get(channel) ?? 0)
    this.#lastArrivals.set(channel, arrival)
    return arrival
  }

  /** Forgets the messages of a channel, so that the caller can schedule them again. */
  clear(from: number, to: number): void {
    this.#lastArrivals.delete(`${from}>${to}`)
  }
}
