import type { ByteString } from '../state.ts'

/** How Hadoop Streaming divides a command's output line into a key and a value. */
export interface KeyValueFormat {
  /** Not empty. */
  readonly separator: ByteString
  /** The number of fields at the start of the line that form the key. At least 1. */
  readonly keyFields: number
}

/** Returns the length of a line's key. If the line has too few separators, the whole line is the key. */
export function keyLengthOfLine(line: ByteString, { separator, keyFields }: KeyValueFormat): number {
  let end = line.indexOf(separator)
  for (let field = 1; field < keyFields && end >= 0; field++) end = line.indexOf(separator, end + separator.length)
  return end < 0 ? line.length : end
}

/** Divides a line, given without its line ending. The separator after the key belongs to neither part. */
export function splitKeyValueLine(line: ByteString, format: KeyValueFormat): [key: ByteString, value: ByteString] {
  const length = keyLengthOfLine(line, format)
  return [line.slice(0, length), line.slice(length + format.separator.length)]
}
