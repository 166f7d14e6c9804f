/** Thrown at any point of a search that has used up its memory budget. The search cannot resume. */
export class MemoryLimitError extends Error {
  constructor() {
    super('The model checker has reached its memory limit')
  }
}

const BYTES_PER_MB = 2 ** 20

/** Upper estimates of the heap bytes that each kind of stored item takes in V8 on a 64-bit machine. */
export const ESTIMATED_HEAP_BYTES = {
  /** The hash, parent and table slots of a state, with spare capacity for the arrays to double. */
  state: 100,
  edge: 32,
  cacheEntry: 100,
  queuedRow: (length: number) => 64 + 8 * length,
  /** The text that identifies a value, and the parts of the value that it shares with no other value. */
  interned: (textLength: number) => 200 + 7 * textLength,
  localStep: (sentMessages: number) => 500 + 16 * sentMessages,
} as const

/** Estimates the memory that a search retains. A worker in the browser has no way to measure its own heap. */
export class MemoryBudget {
  #freeBytes: number
  #onAllocate: (() => void) | undefined

  /** @param onAllocate lets the caller report progress, even while a large first state is being read. */
  constructor(megabytes = Number.POSITIVE_INFINITY, onAllocate?: () => void) {
    this.#freeBytes = megabytes * BYTES_PER_MB
    this.#onAllocate = onAllocate
  }

  allocate(bytes: number): void {
    this.#freeBytes -= bytes
    if (this.#freeBytes < 0) throw new MemoryLimitError()
    this.#onAllocate?.()
  }

  release(bytes: number): void {
    this.#freeBytes += bytes
  }

  /** A violation that has been found must be reported, however little memory is left. */
  removeLimit(): void {
    this.#freeBytes = Number.POSITIVE_INFINITY
    this.#onAllocate = undefined
  }
}
