import { getHeapStatistics } from 'node:v8'
import { MemoryLimitError } from '../engine/checker/memoryBudget.ts'

const BYTES_PER_MB = 2 ** 20
/** V8 counts the young generation in its heap limit, but long-lived objects cannot use that part. */
const YOUNG_GENERATION_BYTES = 48 * BYTES_PER_MB
/** The garbage collector needs free space: close to the limit it runs all the time, and then aborts the process. */
const PLANNED_SHARE = 0.7
const MAX_SHARE = 0.9
const CALLS_PER_MEASUREMENT = 256

const capacityOf = (heapLimit: number) => heapLimit - YOUNG_GENERATION_BYTES

/** The memory that a search can plan to retain, besides what the process holds now. */
export function availableHeapMegabytes(): number {
  const { heap_size_limit, used_heap_size } = getHeapStatistics()
  return Math.max(0, Math.floor((PLANNED_SHARE * (capacityOf(heap_size_limit) - used_heap_size)) / BYTES_PER_MB))
}

/** Returns a function that throws when the heap is nearly full, in case the search's own estimate is too low. */
export function createHeapGuard(): () => void {
  let calls = 0
  return () => {
    if (++calls % CALLS_PER_MEASUREMENT !== 0) return
    const { heap_size_limit, used_heap_size } = getHeapStatistics()
    if (used_heap_size > MAX_SHARE * capacityOf(heap_size_limit)) throw new MemoryLimitError()
  }
}
