import { createArray } from '../text/collections.ts'
import { EventQueueBucket } from './eventBucket.ts'
import { type EventHandle, EventKind, PendingEventStorage } from './eventSlots.ts'
import type { Microseconds } from './time.ts'

export { type EventHandle, EventKind }

/** An event in the queue. */
export interface PendingEvent {
  readonly handle: EventHandle
  readonly dueAt: Microseconds
  readonly seq: number
  readonly kind: EventKind
  readonly to: number
  readonly from: number
  readonly payload: unknown
}

/** The number of bits in a due time, which is a safe integer. */
const TIME_BITS = 53

/**
 * When the events of a bucket move to lower buckets, the canceled events are discarded if the bucket is at most this
 * large. That check is cheap for a small bucket: its events run soon, so the CPU must load their data anyway.
 */
const SMALL_BUCKET_SIZE = 32

const UNKNOWN = Number.NaN

/**
 * A priority queue of pending events, ordered by `(dueAt, seq)` and implemented as a radix heap.
 *
 * `#base` is the due time of the last event removed. Bucket 0 holds the events due at `#base`. Bucket n holds the
 * events whose due time differs from `#base` in bit n - 1 and in no higher bit, so lower buckets hold earlier events.
 * When bucket 0 is empty, `#base` becomes the earliest due time of the lowest non-empty bucket, and that bucket's
 * events move to lower buckets. Each event moves only a few times and needs few comparisons, and all moves access
 * memory sequentially. This is faster than a binary heap when very many events are pending.
 *
 * Moves preserve insertion order, and events with the same due time always share a bucket. So sorting by `seq` is
 * needed only in the rare case that an event is pushed with an old `seq`.
 *
 * Canceling an event marks its slot. The event is discarded when it reaches the front.
 */
export class EventQueue {
  readonly #slots = new PendingEventStorage()
  readonly #buckets = createArray(TIME_BITS + 1, () => new EventQueueBucket())
  /** Bucket 0: the events that are due at `#base`. The first `#taken` of them have been removed. */
  readonly #ready = this.#buckets[0] as EventQueueBucket
  #taken = 0
  #base: Microseconds = 0
  #size = 0
  #nextDue: Microseconds = UNKNOWN
  #lastSeq = Number.NEGATIVE_INFINITY
  /** Whether every event so far was pushed with a greater `seq` than the previous event. */
  #isSeqIncreasing = true

  /** The fields of the event that `pop` removed last. */
  poppedDue: Microseconds = 0
  poppedSeq = 0
  poppedKind: EventKind = EventKind.message
  poppedTo = 0
  poppedFrom = 0
  poppedPayload: unknown = undefined

  /** The number of pending events, excluding canceled events. */
  get size(): number {
    return this.#size
  }

  /** Adds an event. No two pending events may have the same `seq`. */
  push(dueAt: Microseconds, seq: number, kind: EventKind, to: number, from: number, payload: unknown): EventHandle {
    if (!Number.isSafeInteger(dueAt) || dueAt < 0)
      throw new RangeError(`Simulated time must be a whole number of microseconds, not ${dueAt}`)
    if (dueAt < this.#base) this.#moveBaseTo(dueAt)
    const slot = this.#slots.store(seq, kind, to, from, payload)
    this.#add(dueAt, slot)
    this.#size++
    if (dueAt < this.#nextDue) this.#nextDue = dueAt
    if (seq > this.#lastSeq) this.#lastSeq = seq
    else {
      this.#isSeqIncreasing = false
      if (dueAt === this.#base) this.#sortReady()
    }
    return this.#slots.handle(slot)
  }

  /** Returns the time of the next event, or `Infinity` if no event is pending. */
  nextDue(): Microseconds {
    if (Number.isNaN(this.#nextDue)) this.#nextDue = this.#findNextDue()
    return this.#nextDue
  }

  /** Removes the next event and stores it in the `popped…` fields. Returns false if no event is pending. */
  pop(): boolean {
    if (this.#size === 0) return false
    const slots = this.#slots
    let slot = this.#nextSlot()
    while (slots.isCancelled(slot)) {
      slots.release(slot)
      slot = this.#nextSlot()
    }
    this.poppedDue = this.#base
    this.poppedSeq = slots.seq(slot)
    this.poppedKind = slots.kind(slot)
    this.poppedTo = slots.to(slot)
    this.poppedFrom = slots.from(slot)
    this.poppedPayload = slots.payload(slot)
    slots.release(slot)
    this.#size--
    this.#nextDue = UNKNOWN
    return true
  }

  /** Cancels an event and returns its `seq` and `from`. Returns undefined if the event is no longer pending. */
  cancel(handle: EventHandle): { seq: number; from: number } | undefined {
    const slot = this.#slots.find(handle)
    if (slot === undefined) return undefined
    this.#slots.cancel(slot)
    this.#size--
    this.#nextDue = UNKNOWN
    return { seq: this.#slots.seq(slot), from: this.#slots.from(slot) }
  }

  /**
   * Returns the pending event with this `seq`, or undefined. It scans the whole queue, so use it only for user actions.
   */
  find(seq: number): PendingEvent | undefined {
    const slots = this.#slots
    for (let number = 0; number <= TIME_BITS; number++) {
      const bucket = this.#buckets[number] as EventQueueBucket
      for (let i = number === 0 ? this.#taken : 0; i < bucket.length; i++) {
        const slot = bucket.slots[i] as number
        if (slots.seq(slot) === seq && !slots.isCancelled(slot)) return this.#pending(bucket.dues[i] as number, slot)
      }
    }
    return undefined
  }

  /** Visits every pending event, in no particular order. */
  forEach(visit: (event: PendingEvent) => void): void {
    for (let number = 0; number <= TIME_BITS; number++) {
      this.#eachIn(number, (dueAt, slot) => visit(this.#pending(dueAt, slot)))
    }
  }

  #pending(dueAt: Microseconds, slot: number): PendingEvent {
    const slots = this.#slots
    return {
      handle: slots.handle(slot),
      dueAt,
      seq: slots.seq(slot),
      kind: slots.kind(slot),
      to: slots.to(slot),
      from: slots.from(slot),
      payload: slots.payload(slot),
    }
  }

  #add(due: Microseconds, slot: number): void {
    const bucket = this.#buckets[bucketNumber(due, this.#base)] as EventQueueBucket
    bucket.add(due, slot)
  }

  /** Returns the slot of the next event. The queue must contain an event, even if that event is canceled. */
  #nextSlot(): number {
    while (this.#taken === this.#ready.length) this.#openLowestBucket()
    return this.#ready.slots[this.#taken++] as number
  }

  #openLowestBucket(): void {
    const buckets = this.#buckets
    this.#ready.length = 0
    this.#taken = 0
    let number = 1
    let bucket = buckets[number] as EventQueueBucket
    while (bucket.length === 0) bucket = buckets[++number] as EventQueueBucket
    const { dues, slots, length } = bucket
    const base = asSmallInteger(bucket.earliest())
    this.#base = base
    bucket.length = 0
    for (let i = 0; i < length; i++) {
      const due = dues[i] as number
      const slot = slots[i] as number
      // Discard the canceled events of a small bucket now. Reading these slots together lets the CPU fetch them in
      // parallel, which is faster than fetching each when its event runs.
      if (length <= SMALL_BUCKET_SIZE && this.#slots.isCancelled(slot)) this.#slots.release(slot)
      else (buckets[bucketNumber(due, base)] as EventQueueBucket).add(due, slot)
    }
    if (!this.#isSeqIncreasing) this.#sortReady()
  }

  #sortReady(): void {
    const left = this.#ready.slots.subarray(this.#taken, this.#ready.length)
    left.sort((a, b) => this.#slots.seq(a) - this.#slots.seq(b))
  }

  #findNextDue(): Microseconds {
    for (let i = this.#taken; i < this.#ready.length; i++) {
      if (!this.#slots.isCancelled(this.#ready.slots[i] as number)) return this.#base
    }
    let earliest = Number.POSITIVE_INFINITY
    for (let number = 1; earliest === Number.POSITIVE_INFINITY && number <= TIME_BITS; number++) {
      const { dues, slots, length } = this.#buckets[number] as EventQueueBucket
      for (let i = 0; i < length; i++) {
        const due = dues[i] as number
        if (due < earliest && !this.#slots.isCancelled(slots[i] as number)) earliest = due
      }
    }
    return earliest
  }

  /**
   * Rebuilds the buckets so that an event due before `#base` can be pushed. A run never needs this, because its clock
   * does not go back.
   */
  #moveBaseTo(base: Microseconds): void {
    const moved = new EventQueueBucket()
    for (const bucket of this.#buckets) {
      for (let i = bucket === this.#ready ? this.#taken : 0; i < bucket.length; i++)
        moved.add(bucket.dues[i] as number, bucket.slots[i] as number)
      bucket.length = 0
    }
    this.#taken = 0
    this.#base = base
    for (let i = 0; i < moved.length; i++) this.#add(moved.dues[i] as number, moved.slots[i] as number)
  }

  /** Visits the events of a bucket that are not canceled, in insertion order. */
  #eachIn(number: number, visit: (due: Microseconds, slot: number) => void): void {
    const { dues, slots, length } = this.#buckets[number] as EventQueueBucket
    for (let i = number === 0 ? this.#taken : 0; i < length; i++) {
      const slot = slots[i] as number
      if (!this.#slots.isCancelled(slot)) visit(dues[i] as number, slot)
    }
  }
}

/**
 * Returns the same number, in a form that the JavaScript engine stores without a heap allocation. This works below 2^31
 * µs, which is about half an hour.
 *
 * A number read from a Float64Array is allocated on the heap, so a recording would otherwise keep one extra object per
 * stored time.
 */
function asSmallInteger(time: Microseconds): Microseconds {
  const integer = time | 0
  return integer === time ? integer : time
}

/** Returns the bucket for an event: one more than the highest bit in which the two times differ. */
function bucketNumber(due: Microseconds, base: Microseconds): number {
  const upper = Math.floor(due / 2 ** 32) ^ Math.floor(base / 2 ** 32)
  return upper === 0 ? 32 - Math.clz32(due ^ base) : 64 - Math.clz32(upper)
}
