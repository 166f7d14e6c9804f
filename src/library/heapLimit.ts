import { MemoryLimitError } from '../engine/checker/memoryBudget.ts'

const BYTES_PER_MB = 2 ** 20
/** V8 counts the young generation in its heap limit, but long-lived objects cannot use that part. */
const YOUNG_GENERATION_BYTES = 96 * BYTES_PER_MB
/**
 * The share of the free heap that the model checker plans to use. The rest is for the garbage collector: when the heap
 * is nearly full, the collector runs constantly and then aborts the process.
 */
const PLANNED_SHARE = 0.7
const MAX_SHARE = 0.9
const BROWSER_MEGABYTES = 512
const CALLS_PER_MEASUREMENT = 256

const capacityOf = (heapLimit: number) => heapLimit - YOUNG_GENERATION_BYTES

/** Returns undefined in a browser, which does not report the size of its heap. */
const measureHeap = () => globalThis.process?.getBuiltinModule?.('v8').getHeapStatistics()

/** Returns how many MB the model checker may use, in addition to the memory that the process already uses. */
export function availableHeapMegabytes(): number {
  const heap = measureHeap()
  if (heap === undefined) return BROWSER_MEGABYTES
  const { heap_size_limit, used_heap_size } = heap
  return Math.max(0, Math.floor((PLANNED_SHARE * (capacityOf(heap_size_limit) - used_heap_size)) / BYTES_PER_MB))
}

/**
 * Returns a function that throws when the heap is nearly full, in case the model checker underestimates its memory use.
 */
export function createHeapGuard(): () => void {
  let calls = 0
  return () => {
    if (++calls % CALLS_PER_MEASUREMENT !== 0) return
    const heap = measureHeap()
    if (heap && heap.used_heap_size > MAX_SHARE * capacityOf(heap.heap_size_limit)) throw new MemoryLimitError()
  }
}
