import { rmSync } from 'node:fs'
import { IO_CHUNK_BYTES } from './byteBuffer.ts'
import { compareByteRanges } from './pairLines.ts'
import { type BlockOfLinesWithSameKey, type SortedRunLocation, SortedRunReader, SortedRunWriter } from './sortedRun.ts'

/**
 * Merges sorted runs (sorted sequences of pairs on disk) with a binary heap. If several runs have the same key, the
 * lines from the earlier run come first.
 */
export class SortedRunMerger {
  readonly #readers: readonly SortedRunReader[]
  /** A min-heap of indexes into `#readers`, ordered by each reader's current key. Finished readers are removed. */
  readonly #heap: number[]
  #hasStarted = false

  constructor(runs: readonly SortedRunLocation[]) {
    this.#readers = runs.map((run) => new SortedRunReader(run)).filter((reader) => reader.next())
    this.#heap = this.#readers.map((_, index) => index).sort((a, b) => this.#compare(a, b))
  }

  /** Returns the next block, which is valid until the next call, or undefined after the last block. */
  next(): BlockOfLinesWithSameKey | undefined {
    const heap = this.#heap
    if (this.#hasStarted && heap.length > 0) {
      const first = heap[0] as number
      const moved = (this.#readers[first] as SortedRunReader).next() ? first : (heap.pop() as number)
      if (heap.length > 0) this.#replaceFirst(moved)
    }
    this.#hasStarted = true
    return heap.length === 0 ? undefined : this.#readers[heap[0] as number]
  }

  #replaceFirst(reader: number): void {
    const heap = this.#heap
    let at = 0
    for (let child = 1; child < heap.length; child = 2 * at + 1) {
      if (child + 1 < heap.length && this.#compare(heap[child + 1] as number, heap[child] as number) < 0) child++
      if (this.#compare(reader, heap[child] as number) < 0) break
      heap[at] = heap[child] as number
      at = child
    }
    heap[at] = reader
  }

  #compare(first: number, second: number): number {
    const a = this.#readers[first] as SortedRunReader
    const b = this.#readers[second] as SortedRunReader
    return compareByteRanges(a.bytes, a.sortKeyStart, a.keyEnd, b.bytes, b.sortKeyStart, b.keyEnd) || first - second
  }
}

export interface SortedRunMergeContext {
  readonly mergeFactor: number
  readonly newTemporaryPath: () => string
  /**
   * Yields to the event loop, so that other tasks, timers and the Ctrl+C handler can run. Rejects if the job has
   * failed.
   */
  readonly pause: () => Promise<void>
}

const BYTES_BETWEEN_PAUSES = 16 * IO_CHUNK_BYTES

/** Calls `read` with a merger of all runs. If there are too many runs, neighboring runs are first merged on disk. */
export async function withSortedRunMerger<T>(
  runs: readonly SortedRunLocation[],
  environment: SortedRunMergeContext,
  read: (merger: SortedRunMerger) => Promise<T>,
): Promise<T> {
  const { mergeFactor } = environment
  const remaining = [...runs]
  const temporaryPaths = new Set<string>()
  for (let at = 0; remaining.length > mergeFactor; at++) {
    const count = Math.min(mergeFactor, remaining.length - mergeFactor + 1)
    if (at + count > remaining.length) at = 0
    const merged = await mergeToFile(remaining.slice(at, at + count), environment)
    temporaryPaths.add(merged.path)
    for (const { path } of remaining.splice(at, count, merged)) if (temporaryPaths.delete(path)) rmSync(path)
  }
  const result = await read(new SortedRunMerger(remaining))
  for (const path of temporaryPaths) rmSync(path)
  return result
}

async function mergeToFile(
  runs: readonly SortedRunLocation[],
  environment: SortedRunMergeContext,
): Promise<SortedRunLocation> {
  const merger = new SortedRunMerger(runs)
  const writer = new SortedRunWriter(environment.newTemporaryPath())
  try {
    let bytes = 0
    for (let block = merger.next(); block !== undefined; block = merger.next()) {
      writer.addBlock(block)
      bytes += block.end - block.start
      if (bytes < BYTES_BETWEEN_PAUSES) continue
      bytes = 0
      await environment.pause()
    }
    return writer.endRun()
  } finally {
    writer.close()
  }
}
