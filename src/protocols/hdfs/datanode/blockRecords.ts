import type { OperationId } from '../../../engine/kernel/role.ts'
import { ascendingBy } from '../../../engine/text/collections.ts'
import { concatFileData, createSizeOnlyFileData, type FileData, hasFileContents, sliceFileData } from '../fileData.ts'
import type { RecordOrPaddingInBlock, StoredBlock } from '../state.ts'

/** The byte that fills the parts of a block that hold no record. */
export const BLOCK_PADDING_BYTE = '\0'

interface PlacedRecord {
  readonly from: number
  readonly record: OperationId
  readonly data: FileData
}

/**
 * Returns a copy of the block that is `bytes` long. It contains the `added` record, and each existing record that still
 * fits and does not overlap `added`. All gaps are filled with padding.
 */
export function resizeBlockAndPlaceRecord(block: StoredBlock, bytes: number, added?: PlacedRecord): StoredBlock {
  const { parts: before = [] } = block
  const end = added === undefined ? 0 : added.from + added.data.length
  const isKept = ({ from, bytes: length }: RecordOrPaddingInBlock) =>
    from + length <= bytes && (added === undefined || from >= end || from + length <= added.from)
  const records = before.flatMap((part): PlacedRecord[] =>
    part.record !== null && isKept(part)
      ? [{ from: part.from, record: part.record, data: sliceFileData(block.data, part.from, part.from + part.bytes) }]
      : [],
  )
  if (added !== undefined) records.push(added)
  let data = sliceFileData(block.data, 0, before[0]?.from)
  const parts: RecordOrPaddingInBlock[] = []
  const padTo = (to: number) => {
    if (to > data.length) parts.push({ from: data.length, bytes: to - data.length, record: null })
    data = hasFileContents(data)
      ? data.padEnd(to, BLOCK_PADDING_BYTE)
      : createSizeOnlyFileData(Math.max(to, data.length))
  }
  for (const { from, record, data: text } of records.sort(ascendingBy('from'))) {
    padTo(from)
    parts.push({ from, bytes: text.length, record })
    data = concatFileData(data, text)
  }
  padTo(bytes)
  return { ...block, data, parts }
}
