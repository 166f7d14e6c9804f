import { closeSync, createReadStream, openSync, readSync } from 'node:fs'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { type InputSplitByteRange, inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { findLineEnding, indexAfterLineEnding, LINE_FEED } from '../../../engine/input/lineEndings.ts'
import { InputError } from '../../../library/inputError.ts'
import { ByteBuffer, IO_CHUNK_BYTES } from './byteBuffer.ts'
import type { StreamingInputFile } from './inputPaths.ts'
import { type LineHandler, LineSplitter } from './lineSplitter.ts'

export interface StreamingSplit extends InputSplitByteRange {
  readonly path: string
  /** The index of the file among the job's input files. */
  readonly file: number
}

const BYTE_ORDER_MARK = Buffer.from('\ufeff')

const isGzipFile = (path: string): boolean => path.endsWith('.gz')

/** Divides the input files into splits. A gzip file stays whole, because it can only be decompressed from its start. */
export function splitInputFiles(files: readonly StreamingInputFile[], splitBytes: number): StreamingSplit[] {
  return files.flatMap(({ path, size }, file) => {
    const ranges = isGzipFile(path) ? [{ offset: 0, length: size }] : inputSplitRanges(size, splitBytes)
    return ranges.map((range) => ({ path, file, ...range }))
  })
}

/**
 * Yields the mapper's input in chunks: the lines of a split, each ended by a line feed. A chunk is valid until the next
 * one is requested. The simulator's `readRecordsOfSplit` returns the same lines, but needs the whole split in memory.
 */
export async function* readSplitAsMapperInput(
  split: StreamingSplit,
  onLine: LineHandler,
  onBytesRead: (count: number) => void,
): AsyncGenerator<Buffer> {
  const output = new ByteBuffer(2 * IO_CHUNK_BYTES)
  const lines = new LineSplitter((bytes, start, end) => {
    onLine(bytes, start, end)
    output.append(bytes, start, end)
    output.appendByte(LINE_FEED)
  })
  let isStartOfFile = split.offset === 0
  for await (const chunk of readBytesOfSplit(split, onBytesRead)) {
    const hasMark = isStartOfFile && BYTE_ORDER_MARK.equals(chunk.subarray(0, BYTE_ORDER_MARK.length))
    isStartOfFile = false
    lines.push(hasMark ? chunk.subarray(BYTE_ORDER_MARK.length) : chunk)
    yield output.take()
  }
  lines.end()
  yield output.take()
}

/** Yields the bytes from the start of a split's first line to the end of its last line, decompressed if necessary. */
export async function* readBytesOfSplit(
  { path, offset, length }: StreamingSplit,
  onBytesRead: (count: number) => void,
): AsyncGenerator<Buffer> {
  try {
    const start = offset === 0 ? 0 : findStartOfNextLine(path, offset)
    const end = findStartOfNextLine(path, offset + length)
    if (start >= end) return
    const file = createReadStream(path, { start, end: end - 1, highWaterMark: IO_CHUNK_BYTES })
    // The callback of `pipeline` can ignore errors, because the loop below throws them too.
    const stream = isGzipFile(path) ? pipeline(file, createGunzip({ chunkSize: IO_CHUNK_BYTES }), () => {}) : file
    let reportedBytes = 0
    for await (const chunk of stream) {
      onBytesRead(file.bytesRead - reportedBytes)
      reportedBytes = file.bytesRead
      yield chunk as Buffer
    }
  } catch (error) {
    throw new InputError([{ path, text: `the file cannot be read (${(error as Error).message})` }])
  }
}

/** Returns the offset of the first line that starts after `offset`, or the size of the file if there is none. */
function findStartOfNextLine(path: string, offset: number): number {
  const window = Buffer.allocUnsafe(IO_CHUNK_BYTES)
  const file = openSync(path, 'r')
  try {
    // Consecutive reads overlap by one byte, so that one read always contains both bytes of a CRLF.
    for (let position = offset; ; position += window.length - 1) {
      const bytes = window.subarray(0, readSync(file, window, 0, window.length, position))
      const isLastWindow = bytes.length < window.length
      const at = findLineEnding(isLastWindow ? bytes : bytes.subarray(0, -1), 0)
      if (at >= 0) return position + indexAfterLineEnding(bytes, at)
      if (isLastWindow) return position + bytes.length
    }
  } finally {
    closeSync(file)
  }
}
