import { BYTES_PER_MB, formatExactBinarySize } from '../../../engine/text/binarySize.ts'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import {
  invalidInputResult,
  type ParsedInput,
  quoteUserInput,
  urlFieldFromParser,
} from '../../../engine/text/parsedInput.ts'
import { createByteUnitConversionTable, parsePastedNumber } from '../../../engine/text/pastedNumber.ts'
import { createUrlCodecFromFields, type UrlField, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import { LARGE_FILE_LIMITS } from '../../../protocols/hdfs/largeFileLimits.ts'
import type { HdfsFileWriteParameters } from './fileWrite.ts'

export const HDFS_EXERCISE_LIMITS = {
  fileBytes: LARGE_FILE_LIMITS.bytes,
  blockBytes: 2 ** 30,
  replication: 10,
  racks: 9,
  datanodesPerRack: 10,
} as const

export interface HdfsExerciseSettings extends Omit<HdfsFileWriteParameters, 'datanodes'> {
  readonly racks: number
  readonly datanodesPerRack: number
  /** The node that writes the file: a client outside the cluster, or the first datanode. */
  readonly writer: 'client' | 'w1'
}

/** Reads the size of a file or block, from 1 byte to `max`. A number without a unit is in MB. */
export function parseByteSizeInput(text: string, max: number): ParsedInput<number> {
  const entry = text.trim()
  if (entry === '') return invalidInputResult('Enter a size, such as 300 MB.')
  const quoted = quoteUserInput(entry)
  const parsed = parsePastedNumber(entry, createByteUnitConversionTable(BYTES_PER_MB))
  if (!parsed.ok) return invalidInputResult(`${quoted} is not a size. Use a number with B, KB, MB, GB or TB.`)
  const bytes = Math.round(parsed.value * BYTES_PER_MB)
  if (bytes < 1) return invalidInputResult(`${quoted} is less than 1 byte.`)
  if (bytes > max) return invalidInputResult(`${quoted} is above the limit of ${formatExactBinarySize(max)}.`)
  return { ok: true, value: bytes }
}

/** Formats a size so that `parseByteSizeInput` returns the same number of bytes. */
export function formatByteSizeForInput(bytes: number): string {
  const text = formatExactBinarySize(bytes).replaceAll(',', '')
  const parsed = parseByteSizeInput(text, bytes)
  return parsed.ok && parsed.value === bytes ? text : `${bytes} B`
}

const sizeField = (urlName: string, defaultMegabytes: number, max: number): UrlField<number> => ({
  urlName,
  ...urlFieldFromParser(
    defaultMegabytes * BYTES_PER_MB,
    (text) => parseByteSizeInput(text, max),
    (bytes) => formatByteSizeForInput(bytes).replace(' ', ''),
  ),
})

const countField = (urlName: string, defaultCount: number, max: number): UrlField<number> =>
  urlChoiceField(inclusiveIntegerRange(1, max), defaultCount, { urlName })

export const hdfsExerciseUrlCodec = createUrlCodecFromFields<HdfsExerciseSettings>({
  fileBytes: sizeField('file', 200, HDFS_EXERCISE_LIMITS.fileBytes),
  blockBytes: sizeField('block', 64, HDFS_EXERCISE_LIMITS.blockBytes),
  replication: countField('replication', 3, HDFS_EXERCISE_LIMITS.replication),
  racks: countField('racks', 3, HDFS_EXERCISE_LIMITS.racks),
  datanodesPerRack: countField('datanodes', 2, HDFS_EXERCISE_LIMITS.datanodesPerRack),
  writer: urlChoiceField(['client', 'w1'], 'client'),
})
