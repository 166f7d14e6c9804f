import type { Microseconds } from '../kernel/time.ts'

/** Keeps the messages from one node to another in their sending order. Nodes are identified by their indices. */
export class FifoChannels {
  readonly #lastMessages = new Map<string, { readonly id: number; readonly arrival: Microseconds }>()

  /** Appends a message to its channel. Returns `dueAt`, or a later time if the message would overtake another. */
  schedule(from: number, to: number, dueAt: Microseconds, id: number): Microseconds {
    const channel = `${from}>${to}`
    const last = this.#lastMessages.get(channel)
    // Messages with the same arrival time are delivered in id order. If the previous message has a higher id (as a
    // duplicate may), this message must arrive 1 µs later to stay behind it.
    const earliest = last === undefined ? 0 : last.arrival + (last.id > id ? 1 : 0)
    const arrival = Math.max(dueAt, earliest)
    this.#lastMessages.set(channel, { id, arrival })
    return arrival
  }

  /** Forgets the messages of a channel, so that the caller can schedule them again. */
  clear(from: number, to: number): void {
    this.#lastMessages.delete(`${from}>${to}`)
  }
}
