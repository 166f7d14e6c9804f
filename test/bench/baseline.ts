import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus'

/** Delays in the hold model are uniformly distributed below this limit, in microseconds. */
export const MAX_DELAY_us = 1 << 20

const SLOTS = 2 ** 20

/**
 * A 4-ary heap in a typed array, for at most 2^20 events. Each key packs the time and the event into one number, so
 * this is about the cheapest event queue possible in JavaScript.
 */
export class MinimalHeap {
  readonly #keys: Float64Array
  #length = 0

  constructor(capacity: number) {
    this.#keys = new Float64Array(capacity)
  }

  /** Time of the earliest event. */
  get time(): number {
    return Math.floor((this.#keys[0] as number) / SLOTS)
  }

  /** The earliest event. */
  get event(): number {
    return (this.#keys[0] as number) % SLOTS
  }

  push(time: number, event: number): void {
    this.#up(this.#length++, time * SLOTS + event)
  }

  /** Removes the earliest event. */
  pop(): void {
    const last = this.#keys[--this.#length] as number
    if (this.#length > 0) this.#down(last)
  }

  #up(start: number, key: number): void {
    const keys = this.#keys
    let at = start
    while (at > 0) {
      const parent = (at - 1) >> 2
      if ((keys[parent] as number) <= key) break
      keys[at] = keys[parent] as number
      at = parent
    }
    keys[at] = key
  }

  #down(key: number): void {
    const keys = this.#keys
    const length = this.#length
    let at = 0
    for (;;) {
      const first = at * 4 + 1
      if (first >= length) break
      const end = first + 4 < length ? first + 4 : length
      let best = first
      for (let child = first + 1; child < end; child++) {
        if ((keys[child] as number) < (keys[best] as number)) best = child
      }
      if (key <= (keys[best] as number)) break
      keys[at] = keys[best] as number
      at = best
    }
    keys[at] = key
  }
}

/**
 * The baseline: the hold model as a minimal loop. It removes the earliest of `pending` events from a heap and reinserts
 * it at a later time.
 */
export function createBaselineHoldLoop(pending: number): (events: number) => void {
  const heap = new MinimalHeap(pending)
  const random = xoroshiro128plus(1)
  const delay = () => random.next() & (MAX_DELAY_us - 1)
  for (let event = 0; event < pending; event++) heap.push(delay(), event)
  return (events) => {
    for (let i = 0; i < events; i++) {
      const { time, event } = heap
      heap.pop()
      heap.push(time + delay(), event)
    }
  }
}
