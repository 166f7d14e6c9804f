import type { ByteString } from '../../../engine/input/utf8.ts'
import { decodeUtf8, encodeUtf8 } from '../../../engine/input/utf8.ts'
import { javaStringHash } from '../../../engine/text/javaStringHash.ts'
import { hadoopTextHash } from '../data/partitioners.ts'
import {
  endOffsetOfKeyFieldRange,
  fieldOffsetsOfKey,
  type KeyFieldOptions,
  parseKeyFieldRanges,
  startOffsetOfKeyFieldRange,
} from './keyFields.ts'

/**
 * Returns a function that gives the reducer of a key. With `keyFields`, it equals Hadoop's KeyFieldBasedPartitioner.
 * Without, it equals the default HashPartitioner.
 */
export function createPartitioner(
  keyFields: KeyFieldOptions | undefined,
  reducers: number,
): (key: ByteString) => number {
  if (reducers <= 1) return () => 0
  const reducerOfHash = (hash: number) => (hash & 0x7fffffff) % reducers
  if (keyFields === undefined) return (key) => reducerOfHash(hadoopTextHash(key))
  const { options, separator } = keyFields
  const ranges = parseKeyFieldRanges(options)
  if (ranges.length === 0) return (key) => reducerOfHash(javaStringHash(decodeUtf8(key)))
  return (rawKey) => {
    // Hadoop converts the key to a Java string and back, which replaces bytes that are not valid UTF-8.
    const key = encodeUtf8(decodeUtf8(rawKey))
    const offsets = fieldOffsetsOfKey(key, separator)
    let hash = 0
    for (const range of ranges) {
      const end = Math.min(key.length, endOffsetOfKeyFieldRange(offsets, range, separator))
      hash = hadoopTextHash(key.slice(startOffsetOfKeyFieldRange(key, offsets, range) ?? end, end), hash)
    }
    return reducerOfHash(hash)
  }
}
