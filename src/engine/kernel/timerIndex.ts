import { type EventHandle, EventKind, type EventQueue } from './eventQueue.ts'

/**
 * Indexes timers by node, so that a crash can cancel them quickly even if half of a large ring crashes at once. The
 * index is built at the first crash and discarded when it holds too many fired timers. So it costs almost nothing in
 * runs without crashes.
 */
export class TimerIndex {
  readonly #queue: EventQueue
  #timers: Map<number, EventHandle[]> | undefined
  /**
   * The number of timers that may still be added before the index is discarded, because most entries could then be
   * stale.
   */
  #addsUntilReset = 0

  constructor(queue: EventQueue) {
    this.#queue = queue
  }

  /** Records a new timer of the node with index `at`. */
  add(at: number, timer: EventHandle): void {
    if (this.#timers === undefined) return
    if (this.#addsUntilReset-- > 0) this.#put(this.#timers, at, timer)
    else this.#timers = undefined
  }

  /** Removes and returns the timers of a node. Some of them may have fired already. */
  take(at: number): readonly EventHandle[] {
    this.#timers ??= this.#collect()
    const timers = this.#timers.get(at) ?? []
    this.#timers.delete(at)
    return timers
  }

  #collect(): Map<number, EventHandle[]> {
    const timers = new Map<number, EventHandle[]>()
    this.#queue.forEach((event) => {
      if (event.kind === EventKind.timer) this.#put(timers, event.to, event.handle)
    })
    this.#addsUntilReset = this.#queue.size + 1024
    return timers
  }

  #put(timers: Map<number, EventHandle[]>, at: number, timer: EventHandle): void {
    const own = timers.get(at)
    if (own === undefined) timers.set(at, [timer])
    else own.push(timer)
  }
}
