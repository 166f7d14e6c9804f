import { javaStringHash } from '../../../engine/text/javaStringHash.ts'
import type { SparkRecord } from './types.ts'

/** Spark's `HashPartitioner`: the non-negative remainder of the key's `hashCode`. */
export function hashPartitionOfKey(key: SparkRecord, partitions: number): number {
  return ((hashCode(key) % partitions) + partitions) % partitions
}

/** The `hashCode` of the matching Java type: String, Integer, Long, Double, Boolean, List or Map. */
function hashCode(key: SparkRecord): number {
  if (key === null) return 0
  if (typeof key === 'string') return javaStringHash(key)
  if (typeof key === 'boolean') return key ? 1231 : 1237
  if (typeof key === 'number') return (key | 0) === key ? key : hashOf64Bits(key)
  if (Array.isArray(key)) return key.reduce((hash: number, item) => (Math.imul(31, hash) + hashCode(item)) | 0, 1)
  return Object.entries(key).reduce((hash, [name, value]) => (hash + (javaStringHash(name) ^ hashCode(value))) | 0, 0)
}

function hashOf64Bits(number: number): number {
  const bits = new DataView(new ArrayBuffer(8))
  if (Number.isSafeInteger(number)) bits.setBigInt64(0, BigInt(number))
  else bits.setFloat64(0, number)
  return bits.getInt32(0) ^ bits.getInt32(4)
}
