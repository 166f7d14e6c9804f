import type { InputSplitByteRange } from './inputSplits.ts'
import { isLineEnding } from './lineEndings.ts'
import type { ByteString } from './utf8.ts'

/** The fields of a split that the record reader needs. */
type SplitBounds = InputSplitByteRange & { readonly fileBytes: number }
/** The input format of a MapReduce job. With 'pairs', only LF ends a line. With the others, CR ends a line too. */
type InputMode = 'words' | 'plainWords' | 'pairs'

/**
 * Returns the records (lines) of an input split. A line belongs to the split in which it begins, so a map task reads
 * past the end of its split to finish the last line.
 *
 * There is one exception, as in Hadoop's LineRecordReader: a line that begins exactly at the start of a split belongs
 * to the previous split.
 */
export function readRecordsOfSplit(split: SplitBounds, data: ByteString, map?: InputMode): ByteString[] {
  const records: ByteString[] = []
  const bom = bomLength(split.offset, data)
  let start = firstRecordOffset(split.offset, data, 0, map)
  while (start <= split.length && Math.max(start, bom) < data.length) {
    const end = lineEnd(data, start, map)
    records.push(data.slice(Math.max(start, bom), end < 0 ? data.length : end))
    start = end < 0 ? data.length : nextLine(data, end)
  }
  return records
}

/** Whether the split's last record continues after `data`, which holds the file's bytes starting at `split.offset`. */
export function isLastRecordIncomplete(split: SplitBounds, data: ByteString, map?: InputMode): boolean {
  if (split.offset + data.length >= split.fileBytes) return false
  return firstRecordOffset(split.offset, data, 0, map) <= split.length && lineEnd(data, split.length, map) < 0
}

/**
 * Returns the byte range of the lines that a split's map task reads. The range may start and end later than the split.
 * It is empty if the task reads no lines.
 */
export function byteRangeOfLinesInSplit(
  { offset, length }: InputSplitByteRange,
  file: ByteString,
): InputSplitByteRange {
  const first = firstRecordOffset(offset, file, offset)
  const start = Math.max(first, bomLength(offset, file))
  if (first > offset + length || start >= file.length) return { offset: offset + length, length: 0 }
  const lastBreak = lineEnd(file, offset + length)
  return { offset: start, length: (lastBreak < 0 ? file.length : lastBreak) - start }
}

/** The UTF-8 byte order mark. It counts toward the offset of the first line, but is not part of the line's content. */
const UTF8_BOM = '\xef\xbb\xbf'

/** Returns the length of the byte order mark at the start of a split, or 0 if there is none. */
function bomLength(offset: number, data: ByteString): number {
  return offset === 0 && data.startsWith(UTF8_BOM) ? UTF8_BOM.length : 0
}

/** Returns the offset of the first line that belongs to the split, or Infinity if no line starts in the data. */
export function firstRecordOffset(offset: number, data: ByteString, from: number, map?: InputMode): number {
  if (offset === 0) return 0
  const end = lineEnd(data, from, map)
  return end < 0 ? Number.POSITIVE_INFINITY : nextLine(data, end)
}

/**
 * The index of the first CR or LF at or after `from`; -1 if there is none. In a file of pairs, a CR is part of a key.
 */
function lineEnd(data: ByteString, from: number, map?: InputMode): number {
  if (map === 'pairs') return data.indexOf('\n', from)
  for (let at = from; at < data.length; at++) if (isLineEnding(data.charCodeAt(at))) return at
  return -1
}

const nextLine = (data: ByteString, end: number): number => end + (data.startsWith('\r\n', end) ? 2 : 1)

/** The index at which the line that contains byte `at` starts. A line contains its own line ending. */
export function findLineStart(data: ByteString, at: number): number {
  let start = at > 0 && data.startsWith('\r\n', at - 1) ? at - 1 : at
  while (start > 0 && !isLineEnding(data.charCodeAt(start - 1))) start--
  return start
}
