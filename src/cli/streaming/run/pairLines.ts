import { LINE_FEED } from '../../../engine/input/lineEndings.ts'
import type { KeyValueLineFormat } from '../../../protocols/mapreduce/hadoop/keyValueLines.ts'
import type { ByteBuffer } from './byteBuffer.ts'
import type { LineHandler } from './lineSplitter.ts'

/**
 * Receives a key-value pair. In `bytes`, the key is from `start` to `keyEnd`, and the value from `valueStart` to `end`.
 */
export type KeyValueBytesHandler = (
  bytes: Buffer,
  start: number,
  keyEnd: number,
  valueStart: number,
  end: number,
) => void

/**
 * Divides each line into key and value. If a line has too few separators, the whole line is the key. Creates no
 * strings, because a job can have billions of lines.
 */
export function createKeyValueLineSplitter(format: KeyValueLineFormat, onPair: KeyValueBytesHandler): LineHandler {
  const separator = Buffer.from(format.separator, 'latin1')
  const { length } = separator
  const firstByte = separator[0]
  return (bytes, start, end) => {
    let missingFields = format.keyFields
    for (let at = start; at + length <= end; at++) {
      if (bytes[at] !== firstByte) continue
      if (length > 1 && compareByteRanges(bytes, at, at + length, separator, 0, length) !== 0) continue
      if (--missingFields === 0) return onPair(bytes, start, at, at + length, end)
      at += length - 1
    }
    return onPair(bytes, start, end, end, end)
  }
}

/** Returns a handler that appends each pair as a line. As in Hadoop, the separator is written even without a value. */
export function createPairLineAppender(target: ByteBuffer, separatorText: string): KeyValueBytesHandler {
  const separator = Buffer.from(separatorText, 'latin1')
  return (bytes, start, keyEnd, valueStart, end) => {
    target.append(bytes, start, keyEnd)
    target.append(separator, 0, separator.length)
    target.append(bytes, valueStart, end)
    target.appendByte(LINE_FEED)
  }
}

/** Compares two byte ranges. It gives the same order as `Buffer.compare`, but is faster for short ranges. */
export function compareByteRanges(
  a: Buffer,
  aStart: number,
  aEnd: number,
  b: Buffer,
  bStart: number,
  bEnd: number,
): number {
  const length = Math.min(aEnd - aStart, bEnd - bStart)
  for (let i = 0; i < length; i++) {
    const difference = (a[aStart + i] as number) - (b[bStart + i] as number)
    if (difference !== 0) return difference
  }
  return aEnd - aStart - (bEnd - bStart)
}
