import { isLineEnding } from './lineEndings.ts'
import type { Range as Place } from './splits.ts'
import type { Bytes, MapFunction, Split } from './state.ts'

/** The fields of a split that the record reader needs. */
type Range = Pick<Split, 'offset' | 'length' | 'fileBytes'>

/**
 * Returns the records (lines) of a split. A line belongs to the split in which it begins, so a map task reads past the
 * end of its split to finish the last line. As in Hadoop's LineRecordReader, every split except the first discards its
 * first line. A line that begins exactly at a boundary therefore belongs to the preceding split.
 */
export function recordsIn(split: Range, data: Bytes, map?: MapFunction): Bytes[] {
  const records: Bytes[] = []
  const mark = markIn(split.offset, data)
  let start = firstRecord(split.offset, data, 0, map)
  while (start <= split.length && Math.max(start, mark) < data.length) {
    const end = lineEnd(data, start, map)
    records.push(data.slice(Math.max(start, mark), end < 0 ? data.length : end))
    start = end < 0 ? data.length : nextLine(data, end)
  }
  return records
}

/** Whether the split's last record continues after `data`, which holds the file's bytes starting at `split.offset`. */
export function endsWithinRecord(split: Range, data: Bytes, map?: MapFunction): boolean {
  if (split.offset + data.length >= split.fileBytes) return false
  return firstRecord(split.offset, data, 0, map) <= split.length && lineEnd(data, split.length, map) < 0
}

/**
 * Returns the byte range of the lines that a split's map task reads. The range may start and end later than the split.
 * It is empty if the task reads no lines.
 */
export function rangeRead({ offset, length }: Place, file: Bytes): Place {
  const first = firstRecord(offset, file, offset)
  const start = Math.max(first, markIn(offset, file))
  if (first > offset + length || start >= file.length) return { offset: offset + length, length: 0 }
  const lastBreak = lineEnd(file, offset + length)
  return { offset: start, length: (lastBreak < 0 ? file.length : lastBreak) - start }
}

/** The UTF-8 byte order mark. It counts toward the offset of the first line, but is not part of the line's content. */
const UTF8_MARK = '\xef\xbb\xbf'

/** Returns the length of the byte order mark at the start of a split, or 0 if there is none. */
function markIn(offset: number, data: Bytes): number {
  return offset === 0 && data.startsWith(UTF8_MARK) ? UTF8_MARK.length : 0
}

/** Returns the offset of the first line that belongs to the split, or Infinity if no line starts in the data. */
export function firstRecord(offset: number, data: Bytes, from: number, map?: MapFunction): number {
  if (offset === 0) return 0
  const end = lineEnd(data, from, map)
  return end < 0 ? Number.POSITIVE_INFINITY : nextLine(data, end)
}

/** The index of the first CR or LF at or after `from`; -1 if there is none. In a file of pairs, a CR is part of a key. */
function lineEnd(data: Bytes, from: number, map?: MapFunction): number {
  if (map === 'pairs') return data.indexOf('\n', from)
  for (let at = from; at < data.length; at++) if (isLineEnding(data.charCodeAt(at))) return at
  return -1
}

const nextLine = (data: Bytes, end: number): number => end + (data.startsWith('\r\n', end) ? 2 : 1)

/** The index at which the line that contains byte `at` starts. A line contains its own line ending. */
export function lineStart(data: Bytes, at: number): number {
  let start = at > 0 && data.startsWith('\r\n', at - 1) ? at - 1 : at
  while (start > 0 && !isLineEnding(data.charCodeAt(start - 1))) start--
  return start
}
