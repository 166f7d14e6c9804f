// A sorted run is a part of a temporary file that holds sorted pairs for one reducer.
//
// A run is a sequence of blocks. Each block has a header, a sort key, and lines that all have the same key. The sort
// key encodes a custom sort order, and is empty for the default order. The lines are stored exactly as the reducer
// reads them, so a merge can compare and copy whole blocks instead of single lines.

import { closeSync, openSync, readSync } from 'node:fs'
import { LINE_FEED } from '../../../engine/input/lineEndings.ts'
import { BufferedFile, IO_CHUNK_BYTES } from './byteBuffer.ts'
import type { KeyValueBytesHandler } from './pairLines.ts'

export interface SortedRunLocation {
  readonly path: string
  readonly start: number
  readonly end: number
}

/** One or more lines with the same key, in `bytes` from `start` to `end`. The first line's key ends at `keyEnd`. */
export interface BlockOfLinesWithSameKey {
  readonly bytes: Buffer
  /**
   * The offset of the sort key, which is stored directly before the key. Blocks are ordered by the bytes from this
   * offset to `keyEnd`.
   */
  readonly sortKeyStart: number
  readonly start: number
  readonly keyEnd: number
  readonly end: number
  readonly lines: number
}

/**
 * A block's header has four 32-bit integers: the length of the sort key, the length of the key, the number of lines,
 * and the size of the rest of the block.
 */
const HEADER_BYTES = 16
/**
 * If the lines of one key exceed this size, they are split into several blocks, so that a reader can always hold a
 * whole block in memory.
 */
const TARGET_BLOCK_BYTES = IO_CHUNK_BYTES / 4

/** Writes sorted runs to a new file, one after the other. */
export class SortedRunWriter {
  readonly #file: BufferedFile
  #runStart = 0
  /** The position of the open block's header in the file's buffer. */
  #headerAt = 0
  #lines = 0

  constructor(path: string) {
    this.#file = new BufferedFile(path)
  }

  /** Starts a block. The sort key is in `bytes` from `sortKeyStart` to `start`, and the key from there to `keyEnd`. */
  startBlock(bytes: Buffer, sortKeyStart: number, start: number, keyEnd: number): void {
    const { buffer } = this.#file
    buffer.reserve(HEADER_BYTES)
    this.#headerAt = buffer.length
    writeInteger(buffer.bytes, buffer.length, start - sortKeyStart)
    writeInteger(buffer.bytes, buffer.length + 4, keyEnd - start)
    buffer.length += HEADER_BYTES
    buffer.append(bytes, sortKeyStart, start)
  }

  get isBlockFull(): boolean {
    return this.#file.buffer.length - this.#headerAt >= TARGET_BLOCK_BYTES
  }

  /**
   * Appends up to `copies` copies of a line, including its line feed. Returns the number of copies appended, which is
   * at least 1.
   */
  addLine(bytes: Buffer, start: number, end: number, copies: number): number {
    const { buffer } = this.#file
    const added = copies === 1 ? 1 : Math.min(copies, Math.ceil(TARGET_BLOCK_BYTES / (end - start)))
    const firstCopy = buffer.length
    const total = added * (end - start)
    buffer.append(bytes, start, end)
    // Each round doubles the number of copies, so that most bytes are moved by the native copy function.
    for (let done = end - start; done < total; done *= 2) {
      buffer.append(buffer.bytes, firstCopy, firstCopy + Math.min(done, total - done))
    }
    this.#lines += added
    return added
  }

  endBlock(): void {
    const { bytes, length } = this.#file.buffer
    writeInteger(bytes, this.#headerAt + 8, this.#lines)
    writeInteger(bytes, this.#headerAt + 12, length - this.#headerAt - HEADER_BYTES)
    this.#lines = 0
    this.#file.flushIfFull()
  }

  addBlock({ bytes, sortKeyStart, start, keyEnd, end, lines }: BlockOfLinesWithSameKey): void {
    this.startBlock(bytes, sortKeyStart, start, keyEnd)
    this.#file.buffer.append(bytes, start, end)
    this.#lines = lines
    this.endBlock()
  }

  /** Ends the current run and returns it, so that it can be read. */
  endRun(): SortedRunLocation {
    this.#file.flush()
    const run = { path: this.#file.path, start: this.#runStart, end: this.#file.size }
    this.#runStart = run.end
    return run
  }

  close(): void {
    this.#file.close()
  }
}

/** Reads a run block by block. The fields describe the current block, and change with each call of `next`. */
export class SortedRunReader implements BlockOfLinesWithSameKey {
  bytes: Buffer
  sortKeyStart = 0
  start = 0
  keyEnd = 0
  end = 0
  lines = 0
  readonly #run: SortedRunLocation
  #position: number
  #filled = 0

  constructor(run: SortedRunLocation) {
    this.#run = run
    this.#position = run.start
    this.bytes = Buffer.allocUnsafeSlow(Math.min(IO_CHUNK_BYTES, run.end - run.start))
  }

  /** Moves to the next block. Returns false at the end of the run. */
  next(): boolean {
    if (this.end === this.#filled && this.#position === this.#run.end) return false
    if (this.end + HEADER_BYTES > this.#filled) this.#refill(HEADER_BYTES)
    const size = HEADER_BYTES + readInteger(this.bytes, this.end + 12)
    if (this.end + size > this.#filled) this.#refill(size)
    this.sortKeyStart = this.end + HEADER_BYTES
    this.start = this.sortKeyStart + readInteger(this.bytes, this.end)
    this.keyEnd = this.start + readInteger(this.bytes, this.end + 4)
    this.lines = readInteger(this.bytes, this.end + 8)
    this.end += size
    return true
  }

  /**
   * Reads more of the run into the buffer. The file is open only during the read, so that parallel merges stay below
   * the system's limit on open files.
   */
  #refill(neededBytes: number): void {
    const { path, end } = this.#run
    const target = neededBytes > this.bytes.length ? Buffer.allocUnsafeSlow(neededBytes) : this.bytes
    this.#filled = this.bytes.copy(target, 0, this.end, this.#filled)
    this.bytes = target
    this.end = 0
    const file = openSync(path, 'r')
    try {
      while (this.#filled < neededBytes) {
        const wanted = Math.min(target.length - this.#filled, end - this.#position)
        const read = readSync(file, target, this.#filled, wanted, this.#position)
        if (read === 0) throw new Error(`The temporary file ${path} is incomplete.`)
        this.#filled += read
        this.#position += read
      }
    } finally {
      closeSync(file)
    }
  }
}

export function forEachPairInBlock(
  block: BlockOfLinesWithSameKey,
  separatorLength: number,
  onPair: KeyValueBytesHandler,
): void {
  const { bytes } = block
  const keyLength = block.keyEnd - block.start
  for (let start = block.start; start < block.end;) {
    const valueStart = start + keyLength + separatorLength
    let end = valueStart
    while (bytes[end] !== LINE_FEED) end++
    onPair(bytes, start, start + keyLength, valueStart, end)
    start = end + 1
  }
}

// Writes a 32-bit integer. Buffer's own method validates its arguments, which is too slow when each line needs a
// header.
function writeInteger(bytes: Buffer, at: number, value: number): void {
  bytes[at] = value
  bytes[at + 1] = value >> 8
  bytes[at + 2] = value >> 16
  bytes[at + 3] = value >> 24
}

function readInteger(bytes: Buffer, at: number): number {
  const low = (bytes[at] as number) | ((bytes[at + 1] as number) << 8)
  return low | ((bytes[at + 2] as number) << 16) | ((bytes[at + 3] as number) << 24)
}
