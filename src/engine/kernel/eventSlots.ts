/** The kinds of pending event. They are numbers, because they are stored in typed arrays. */
export const EventKind = { message: 0, timer: 1, cancelled: 2 } as const
export type EventKind = (typeof EventKind)[keyof typeof EventKind]

/** Identifies a pending event until it is popped or canceled. Handles are never reused. */
export type EventHandle = number

/** A handle uses 24 bits for the slot. The other 29 bits of a safe integer count how often the slot has been used. */
const SLOT_LIMIT = 2 ** 24

/**
 * The size of a slot in 32-bit integers: two for the 64-bit `seq`, and four for the other fields. The fields of a slot
 * are adjacent in one buffer, because memory access dominates the running time when a million events are pending.
 */
const STRIDE = 6
const SEQ_STRIDE = STRIDE / 2
/** The offsets of the integers within a slot. Offsets 0 and 1 hold the bytes of `seq`. */
const KIND = 2
const TO = 3
const FROM = 4
/** The number of times that the slot has been used. */
const USES = 5

/**
 * Stores the data of pending events in numbered, reusable slots. Everything except the payload is kept in typed arrays,
 * so storing an event allocates no memory once the arrays are large enough.
 *
 * A freed slot is marked as canceled, so `find` rejects the handle of the event that used it last.
 */
export class PendingEventStorage {
  #integers = new Int32Array(64 * STRIDE)
  #seqs = new Float64Array(this.#integers.buffer)
  readonly #payloads: unknown[] = []
  readonly #free: number[] = []
  #count = 0

  /** Stores an event and returns its slot. */
  store(seq: number, kind: EventKind, to: number, from: number, payload: unknown): number {
    const slot = this.#free.length > 0 ? (this.#free.pop() as number) : this.#newSlot()
    const base = slot * STRIDE
    const integers = this.#integers
    integers[base + KIND] = kind
    integers[base + TO] = to
    integers[base + FROM] = from
    integers[base + USES] = (integers[base + USES] as number) + 1
    this.#seqs[slot * SEQ_STRIDE] = seq
    this.#payloads[slot] = payload
    return slot
  }

  /** Frees the slot for another event. */
  release(slot: number): void {
    this.cancel(slot)
    this.#free.push(slot)
  }

  cancel(slot: number): void {
    this.#integers[slot * STRIDE + KIND] = EventKind.cancelled
    this.#payloads[slot] = undefined
  }

  handle(slot: number): EventHandle {
    return (this.#integers[slot * STRIDE + USES] as number) * SLOT_LIMIT + slot
  }

  /** Returns the slot of an event, or undefined if the event is no longer pending. */
  find(handle: EventHandle): number | undefined {
    const slot = handle % SLOT_LIMIT
    const isPending = slot < this.#count && this.handle(slot) === handle && !this.isCancelled(slot)
    return isPending ? slot : undefined
  }

  isCancelled(slot: number): boolean {
    return this.#integers[slot * STRIDE + KIND] === EventKind.cancelled
  }

  seq(slot: number): number {
    return this.#seqs[slot * SEQ_STRIDE] as number
  }

  kind(slot: number): EventKind {
    return this.#integers[slot * STRIDE + KIND] as EventKind
  }

  to(slot: number): number {
    return this.#integers[slot * STRIDE + TO] as number
  }

  from(slot: number): number {
    return this.#integers[slot * STRIDE + FROM] as number
  }

  payload(slot: number): unknown {
    return this.#payloads[slot]
  }

  #newSlot(): number {
    const slot = this.#count++
    if (slot >= SLOT_LIMIT) throw new RangeError(`More than ${SLOT_LIMIT} events are pending at once`)
    if (slot * STRIDE >= this.#integers.length) {
      const longer = new Int32Array(this.#integers.length * 2)
      longer.set(this.#integers)
      this.#integers = longer
      this.#seqs = new Float64Array(longer.buffer)
    }
    return slot
  }
}
