import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { SparkRecord, SparkRecords } from '../program/types.ts'

// The sizes are those of Hadoop's file format, as in the MapReduce lab, so that the two labs can be compared.

/** Two end markers and a checksum. */
export const SHUFFLE_BLOCK_OVERHEAD_BYTES = 6

/** The bytes that store the number `length`. */
const sizeOfLength = (length: number): number => (length <= 127 ? 1 : 1 + Math.ceil(Math.log2(length + 1) / 8))

const withLength = (bytes: number): number => sizeOfLength(bytes) + bytes

function sizeOfValue(value: SparkRecord): number {
  if (typeof value === 'number') return Number.isInteger(value) ? 4 : 8
  if (typeof value === 'string') return withLength(encodeUtf8(value).length)
  if (typeof value !== 'object' || value === null) return 1
  const items: SparkRecords = Array.isArray(value) ? value : Object.entries(value).flat()
  return items.reduce<number>((sum, item) => sum + sizeOfValue(item), sizeOfLength(items.length))
}

/** A pair is stored as its key and its value, each after its length. */
export function sizeOfSparkRecords(records: SparkRecords): number {
  let bytes = 0
  for (const record of records) {
    const fields: SparkRecords = Array.isArray(record) && record.length === 2 ? record : [record]
    for (const field of fields) bytes += withLength(sizeOfValue(field))
  }
  return bytes
}
