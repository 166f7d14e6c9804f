import { BLOCK_PADDING_BYTE } from '../datanode/blockRecords.ts'

export interface AppendedRecord {
  readonly text: string
  /**
   * The file offset at which the append reported storing the record. Null if the record does not have to be at a
   * specific offset.
   */
  readonly at: number | null
}

/**
 * Whether `text` is a valid result of record appends (GFS, SOSP 2003, section 3.3). `text` was read from offset `from`
 * up to offset `to` or the end of the file.
 *
 * It must contain only padding and whole records, and a record may appear twice. Each acknowledged record must be at
 * its offset. The first and the last record may be cut off by the ends of the range.
 */
export function consistsOfWholeRecords(
  text: string,
  from: number,
  to: number,
  records: readonly AppendedRecord[],
): boolean {
  const isInPlace = ({ text: record, at }: AppendedRecord) => {
    if (at === null || at + record.length <= from || at >= to) return true
    const wanted = record.slice(Math.max(0, from - at), to - at)
    return text.startsWith(wanted, Math.max(0, at - from))
  }
  if (!records.every(isInPlace)) return false
  const ends = new Set([0])
  for (const { text: record } of records) {
    for (let start = 1; start < record.length; start++) {
      const rest = record.slice(start)
      if (rest.startsWith(text)) return true
      if (text.startsWith(rest)) ends.add(rest.length)
    }
  }
  // `ends` holds the length of each prefix of the text that is known to be valid. The loop extends each prefix by one
  // record. It also visits the lengths that it adds, because a Set's iterator includes new items.
  for (const end of ends) {
    let next = end
    while (text[next] === BLOCK_PADDING_BYTE) next++
    if (next === text.length) return true
    for (const { text: record } of records) {
      if (text.startsWith(record, next)) ends.add(next + record.length)
      else if (text.length - next < record.length && record.startsWith(text.slice(next))) return true
    }
  }
  return false
}
