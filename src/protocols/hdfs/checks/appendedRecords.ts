import { BLOCK_PADDING_BYTE } from '../datanode/blockRecords.ts'

export interface AppendedRecord {
  readonly text: string
  /** The acknowledged offset of the record in the file, or null if no offset is guaranteed. */
  readonly at: number | null
}

/**
 * Whether `text`, read from offset `from` up to `to` or the end of the file, is a valid result of record appends (GFS,
 * SOSP 2003, section 3.3). It must consist of padding and whole, possibly duplicated records, with each acknowledged
 * record at its offset. The range may truncate the first and the last record.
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
  // `ends` holds the offsets up to which the text is valid. Iterating over a Set also visits the items added during the
  // loop.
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
