import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { isObjectOrArray } from '../../../engine/text/collections.ts'
import { sumOverItems } from '../../collections.ts'
import { bytesIncludingHadoopLengthPrefix, hadoopLengthPrefixBytes } from '../../hadoopSizes.ts'
import type { SparkRecord, SparkRecords } from '../program/types.ts'

function sizeOfValue(value: SparkRecord): number {
  if (typeof value === 'number') return Number.isInteger(value) ? 4 : 8
  if (typeof value === 'string') return bytesIncludingHadoopLengthPrefix(encodeUtf8(value).length)
  if (!isObjectOrArray(value)) return 1
  const items: SparkRecords = Array.isArray(value) ? value : Object.entries(value).flat()
  return hadoopLengthPrefixBytes(items.length) + sumOverItems(items, sizeOfValue)
}

/**
 * Returns the bytes that records would take in a file. A pair is stored as its key and its value, each with a length
 * field.
 */
export function sparkRecordsSizeInBytes(records: SparkRecords): number {
  let bytes = 0
  for (const record of records) {
    const fields: SparkRecords = Array.isArray(record) && record.length === 2 ? record : [record]
    for (const field of fields) bytes += bytesIncludingHadoopLengthPrefix(sizeOfValue(field))
  }
  return bytes
}
