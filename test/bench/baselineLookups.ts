import { RandomStream } from '../../src/engine/kernel/random.ts'
import type { ChordTestRing } from '../../src/experiments/chord/ChordTestRing.ts'
import { findKeyOwnerIndex } from '../../src/protocols/dht/identifiers.ts'
import { MinimalHeap } from './baseline.ts'
import { BATCH, BITS, DELAY_us, type LookupRequests, type LookupTotals, PERIOD_ms } from './fingers.ts'

const SIZE = 2 ** BITS

/**
 * Message kinds. A lookup uses the first three: a forwarded query, a query sent to the owner, and the answer. Stabilize
 * uses the rest.
 */
const QUERY = 0
const TO_OWNER = 1
const ANSWER = 2
const ASK = 3
const PREDECESSOR = 4
const NOTIFY = 5

/**
 * The baseline for lookups, which routes the same messages with about the least work possible in JavaScript. It uses
 * typed arrays and a circular queue, because every delay is the same. With `periodic`, it also runs the same rounds of
 * stabilize. Their timers have different periods, so they are kept in a minimal heap.
 */
export function createBaselineLookups(
  { live, kernel }: ChordTestRing,
  periodic = false,
): (pairs: LookupRequests) => LookupTotals {
  const count = live.length
  const ids = Float64Array.from(live)
  const fingers = new Int32Array(count * BITS)
  live.forEach((id, n) => {
    const table = kernel.state(id)?.fingers ?? []
    for (let i = 0; i < BITS; i++) fingers[n * BITS + i] = findKeyOwnerIndex(table[i] as number, live)
  })
  const predecessors = Int32Array.from(ids, (_, n) => (n - 1 + count) % count)

  const capacity = 2 * BATCH + (periodic ? count : 0)
  const dues = new Float64Array(capacity)
  const keys = new Float64Array(capacity)
  const receivers = new Int32Array(capacity)
  const origins = new Int32Array(capacity)
  const kinds = new Uint8Array(capacity)
  let head = 0
  let length = 0
  /** The number of lookup messages in the queue. */
  let waiting = 0
  let now = 0

  /** The time of each node's next stabilize. */
  const timers = new MinimalHeap(count)
  const random = new RandomStream(1, 'choices')
  const randomPeriod = () => 1000 * (PERIOD_ms.min + random.below(PERIOD_ms.max - PERIOD_ms.min + 1))
  if (periodic) for (let n = 0; n < count; n++) timers.push(1000 * (1 + random.below(PERIOD_ms.max)), n)

  const clockwiseDistance = (from: number, to: number) => (to - from + SIZE) % SIZE

  function push(receiver: number, key: number, origin: number, kind: number): void {
    const at = (head + length++) % capacity
    dues[at] = now + DELAY_us
    keys[at] = key
    receivers[at] = receiver
    origins[at] = origin
    kinds[at] = kind
    if (kind <= ANSWER) waiting++
  }

  /** Returns the next hop from node `n`, and sets `kind` to the kind of message to send. */
  let kind = QUERY
  function next(n: number, key: number): number {
    const self = ids[n] as number
    const distance = clockwiseDistance(self, key) || SIZE
    const before = predecessors[n] as number
    if (distance === SIZE || clockwiseDistance(ids[before] as number, self) > clockwiseDistance(key, self)) {
      kind = ANSWER
      return n
    }
    const after = fingers[n * BITS] as number
    if (clockwiseDistance(self, ids[after] as number) >= distance) {
      kind = TO_OWNER
      return after
    }
    kind = QUERY
    for (let i = BITS - 1; i >= 0; i--) {
      const finger = fingers[n * BITS + i] as number
      const reach = clockwiseDistance(self, ids[finger] as number)
      if (reach > 0 && reach < distance) return finger
    }
    return after
  }

  let hops = 0
  function route(n: number, key: number, origin: number): void {
    const to = next(n, key)
    if (kind === ANSWER) {
      if (n !== origin) push(origin, key, origin, ANSWER)
    } else {
      hops++
      push(to, key, origin, kind)
    }
  }

  function fireTimer(): void {
    const n = timers.event
    now = timers.time
    timers.pop()
    timers.push(now + randomPeriod(), n)
    push(fingers[n * BITS] as number, 0, n, ASK)
  }

  function arrive(): void {
    const at = head
    head = (head + 1) % capacity
    length--
    now = dues[at] as number
    const [n, key, origin] = [receivers[at] as number, keys[at] as number, origins[at] as number]
    if ((kinds[at] as number) <= ANSWER) waiting--
    switch (kinds[at]) {
      case QUERY:
        return route(n, key, origin)
      case TO_OWNER:
        if (n !== origin) push(origin, key, origin, ANSWER)
        return
      case ASK:
        return push(origin, predecessors[n] as number, n, PREDECESSOR)
      case PREDECESSOR: {
        const self = ids[n] as number
        const x = clockwiseDistance(self, ids[key] as number)
        const successor = fingers[n * BITS] as number
        if (x > 0 && x < clockwiseDistance(self, ids[successor] as number)) fingers[n * BITS] = key
        return push(fingers[n * BITS] as number, 0, n, NOTIFY)
      }
      case NOTIFY: {
        const candidate = clockwiseDistance(ids[origin] as number, ids[n] as number)
        if (
          candidate > 0 &&
          candidate < clockwiseDistance(ids[predecessors[n] as number] as number, ids[n] as number)
        ) {
          predecessors[n] = origin
        }
      }
    }
  }

  return (pairs) => {
    let events = 0
    hops = 0
    for (let start = 0; start < pairs.length; start += BATCH) {
      for (const [from, key] of pairs.slice(start, start + BATCH)) {
        events++
        const origin = findKeyOwnerIndex(from, live)
        route(origin, key, origin)
      }
      for (; waiting > 0; events++) {
        if (periodic && timers.time <= (dues[head] as number)) fireTimer()
        else arrive()
      }
    }
    return { hops, events }
  }
}
