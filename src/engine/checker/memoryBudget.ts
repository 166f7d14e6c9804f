/** Thrown at any point of a search that has used up its memory budget. The search cannot resume. */
export class MemoryLimitError extends Error {
  constructor() {
    super('The model checker has reached its memory limit')
  }
}

const BYTES_PER_MB = 2 ** 20

/**
 * The heap bytes that each kind of stored item takes in V8 on a 64-bit machine, including the unused space in arrays
 * that grow. Hash tables and the queue report their exact sizes instead.
 */
export const ESTIMATED_HEAP_BYTES_PER_ITEM = {
  /** One visited state: its parent, the transition from the parent, and its entry in a liveness graph. */
  state: 44,
  edge: 24,
  arrayItem: 12,
  cacheEntry: 100,
  localStep: (sentMessages: number) => 200 + 24 * sentMessages,
} as const

/** Estimates the memory that a search retains. A worker in the browser has no way to measure its own heap. */
export class MemoryBudget {
  #freeBytes: number
  #onAllocate: (() => void) | undefined

  /**
   * @param onAllocate Called after each allocation. It lets the caller report progress even before the search starts,
   * while a large initial state is being encoded.
   */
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

  /** Allows this many MB in addition to the memory that is already in use. */
  setLimit(megabytes: number): void {
    this.#freeBytes = megabytes * BYTES_PER_MB
  }

  /**
   * Turns off the memory limit. Called once a violation is found, so that building the counterexample cannot fail for
   * lack of memory.
   */
  removeLimit(): void {
    this.#freeBytes = Number.POSITIVE_INFINITY
    this.#onAllocate = undefined
  }
}
