import { createKeyComparator, type KeyComparator } from '../../../protocols/mapreduce/hadoop/keyComparator.ts'
import { createPartitioner } from '../../../protocols/mapreduce/hadoop/keyPartitioner.ts'
import type { StreamingJob } from '../../../protocols/mapreduce/streaming/streamingJob.ts'
import type { StreamingJobResourceLimits } from '../../../protocols/mapreduce/streaming/streamingResult.ts'
import { ByteBuffer } from './byteBuffer.ts'
import { compareByteRanges, createPairLineAppender, type KeyValueBytesHandler } from './pairLines.ts'
import { sortByteRanges } from './radixSort.ts'
import type { SortedRunLocation, SortedRunWriter } from './sortedRun.ts'

const NONE = -1
/**
 * The buffer counts as full when its repeated lines add up to this size. A repeated line is only counted and takes no
 * memory, but writing too many of them to disk at once would block the other tasks.
 */
const MAX_REPEATED_BYTES = 64 * 2 ** 20
const FNV_OFFSET = 0x811c9dc5 | 0
const FNV_PRIME = 0x01000193

/**
 * Collects map output in a fixed amount of memory, and writes it as one sorted run for each reducer.
 *
 * A hash table groups the lines by key, so only the distinct keys must be partitioned and sorted. Each key is stored
 * with a prefix: its reducer's number and its sort key. Sorting the prefixed keys by their bytes gives the final order.
 * If a line equals the previous line with the same key, as is common in a word count, only a counter is incremented.
 */
export class SortBuffer {
  readonly #maxBytes: number
  readonly #data: ByteBuffer
  readonly #separatorLength: number
  readonly #appendLine: KeyValueBytesHandler
  readonly #comparator: KeyComparator
  readonly #reducerOf: (key: string) => number
  readonly #reducerNumberBytes: number

  #lineCount = 0
  #repeatedBytes = 0
  readonly #lineStarts: Int32Array
  readonly #lineEnds: Int32Array
  readonly #lineCopies: Int32Array
  /** For each line, the index of the next line with the same key. */
  readonly #nextLines: Int32Array

  #keyCount = 0
  readonly #prefixStarts: Int32Array
  readonly #keyStarts: Int32Array
  readonly #keyEnds: Int32Array
  readonly #firstLines: Int32Array
  readonly #lastLines: Int32Array
  /** A hash table of key indexes, with linear probing. It is at most half full. */
  readonly #slots: Int32Array

  constructor(job: StreamingJob, { sortBufferBytes, sortBufferLines }: StreamingJobResourceLimits) {
    this.#maxBytes = sortBufferBytes
    // Allocate 10% extra, so that the line that exceeds the limit usually fits without growing the buffer.
    this.#data = new ByteBuffer(Math.ceil(1.1 * sortBufferBytes))
    this.#separatorLength = job.reduceInputSeparator.length
    this.#appendLine = createPairLineAppender(this.#data, job.reduceInputSeparator)
    this.#comparator = createKeyComparator(job.comparator)
    this.#reducerOf = createPartitioner(job.partitioner, job.reducers)
    this.#reducerNumberBytes = Math.ceil(Math.log2(job.reducers) / 8)
    const column = () => new Int32Array(sortBufferLines)
    this.#lineStarts = column()
    this.#lineEnds = column()
    this.#lineCopies = column()
    this.#nextLines = column()
    this.#prefixStarts = column()
    this.#keyStarts = column()
    this.#keyEnds = column()
    this.#firstLines = column()
    this.#lastLines = column()
    this.#slots = new Int32Array(2 ** Math.ceil(Math.log2(2 * sortBufferLines))).fill(NONE)
  }

  get isEmpty(): boolean {
    return this.#lineCount === 0
  }

  get isFull(): boolean {
    return (
      this.#lineCount === this.#lineStarts.length ||
      this.#data.length >= this.#maxBytes ||
      this.#repeatedBytes >= MAX_REPEATED_BYTES
    )
  }

  /** Adds a pair. The buffer must not be full. */
  add(bytes: Buffer, start: number, keyEnd: number, valueStart: number, end: number): void {
    const line = this.#lineCount
    const slot = this.#findSlot(bytes, start, keyEnd)
    let key = this.#slots[slot] as number
    if (key === NONE) {
      key = this.#addKey(bytes, start, keyEnd)
      this.#slots[slot] = key
      this.#firstLines[key] = line
    } else {
      const last = this.#lastLines[key] as number
      const lastValueStart = (this.#lineStarts[last] as number) + keyEnd - start + this.#separatorLength
      const lastValueEnd = (this.#lineEnds[last] as number) - 1
      if (compareByteRanges(this.#data.bytes, lastValueStart, lastValueEnd, bytes, valueStart, end) === 0) {
        this.#lineCopies[last] = (this.#lineCopies[last] as number) + 1
        this.#repeatedBytes += end - start + 1
        return
      }
      this.#nextLines[last] = line
    }
    this.#lineCount++
    this.#lastLines[key] = line
    this.#nextLines[line] = NONE
    this.#lineCopies[line] = 1
    this.#lineStarts[line] = this.#data.length
    this.#appendLine(bytes, start, keyEnd, valueStart, end)
    this.#lineEnds[line] = this.#data.length
  }

  /** Writes a sorted run to disk for each reducer that has pairs, and empties the buffer. */
  spill(writer: SortedRunWriter, onRun: (reducer: number, run: SortedRunLocation) => void): void {
    const { bytes } = this.#data
    let current = NONE
    for (const key of sortByteRanges(bytes, this.#prefixStarts, this.#keyEnds, this.#keyCount)) {
      let reducer = 0
      let at = this.#prefixStarts[key] as number
      for (let i = 0; i < this.#reducerNumberBytes; i++) reducer = 256 * reducer + (bytes[at++] as number)
      if (reducer !== current && current !== NONE) onRun(current, writer.endRun())
      current = reducer
      this.#writeLinesOfKey(writer, key, at)
    }
    if (current !== NONE) onRun(current, writer.endRun())
    this.#lineCount = 0
    this.#repeatedBytes = 0
    this.#keyCount = 0
    this.#data.length = 0
    this.#slots.fill(NONE)
  }

  #writeLinesOfKey(writer: SortedRunWriter, key: number, sortKeyStart: number): void {
    const { bytes } = this.#data
    let isBlockOpen = false
    for (let line = this.#firstLines[key] as number; line !== NONE; line = this.#nextLines[line] as number) {
      for (let copies = this.#lineCopies[line] as number; copies > 0;) {
        if (!isBlockOpen)
          writer.startBlock(bytes, sortKeyStart, this.#keyStarts[key] as number, this.#keyEnds[key] as number)
        copies -= writer.addLine(bytes, this.#lineStarts[line] as number, this.#lineEnds[line] as number, copies)
        isBlockOpen = !writer.isBlockFull
        if (!isBlockOpen) writer.endBlock()
      }
    }
    if (isBlockOpen) writer.endBlock()
  }

  /** Returns the slot that holds the key, or the empty slot where it belongs. */
  #findSlot(bytes: Buffer, start: number, end: number): number {
    let hash = FNV_OFFSET
    for (let at = start; at < end; at++) hash = Math.imul(hash ^ (bytes[at] as number), FNV_PRIME)
    const mask = this.#slots.length - 1
    for (let slot = (hash ^ (hash >>> 15)) & mask; ; slot = (slot + 1) & mask) {
      const key = this.#slots[slot] as number
      if (key === NONE) return slot
      const keyStart = this.#keyStarts[key] as number
      if (compareByteRanges(this.#data.bytes, keyStart, this.#keyEnds[key] as number, bytes, start, end) === 0)
        return slot
    }
  }

  /**
   * Adds a new key and returns its index. It writes only the key's prefix (the reducer's number and the sort key). The
   * caller must then append the key's first line.
   */
  #addKey(bytes: Buffer, start: number, end: number): number {
    const key = this.#keyCount++
    const data = this.#data
    this.#prefixStarts[key] = data.length
    if (this.#reducerNumberBytes > 0 || !this.#comparator.isByteOrder) {
      const text = bytes.toString('latin1', start, end)
      const reducer = this.#reducerOf(text)
      for (let i = this.#reducerNumberBytes - 1; i >= 0; i--) data.appendByte((reducer >> (8 * i)) & 255)
      if (!this.#comparator.isByteOrder) data.appendByteString(this.#comparator.sortKeyOf(text))
    }
    this.#keyStarts[key] = data.length
    this.#keyEnds[key] = data.length + end - start
    return key
  }
}
