import type { ByteString } from '../../../engine/input/utf8.ts'
import { bytesIncludingHadoopLengthPrefix, hadoopLengthPrefixBytes } from '../../hadoopSizes.ts'
import type { KeyValuePair, ValueOfPair } from '../state.ts'
import { withoutAmbiguousStringMarker } from './byteStrings.ts'
import { isTupleKey } from './keys.ts'

/** A key with all the values that a reducer received for it, in ascending order. */
export type KeyWithValues = readonly [key: ByteString, values: readonly ValueOfPair[]]

const keyBytes = (key: ByteString): number => (isTupleKey(key) ? key.length - 1 : key.length)

/** Returns the size of a value as a Hadoop IntWritable, DoubleWritable or length-prefixed Text. */
function valueBytes(value: ValueOfPair): number {
  if (typeof value === 'number') return Number.isInteger(value) ? 4 : 8
  return bytesIncludingHadoopLengthPrefix(withoutAmbiguousStringMarker(value).length)
}

/**
 * Returns the bytes of a key and its value, without the fields that store the key's length or separate the pairs.
 * Transfer and sort times are based on this size.
 */
export function payloadSizeOfPair([key, value]: KeyValuePair): number {
  return keyBytes(key) + valueBytes(value)
}

/** Returns the size of a pair in Hadoop's serialization, where the key is a length-prefixed Text. */
export function serializedSizeOfPair(pair: KeyValuePair): number {
  return hadoopLengthPrefixBytes(keyBytes(pair[0])) + payloadSizeOfPair(pair)
}

/**
 * Returns the size of a pair in Hadoop's partition file (IFile). The file stores the key's length and the value's
 * length before each pair.
 */
export function sizeOfPairInPartitionFile(pair: KeyValuePair): number {
  const bytes = serializedSizeOfPair(pair)
  const value = valueBytes(pair[1])
  return hadoopLengthPrefixBytes(bytes - value) + hadoopLengthPrefixBytes(value) + bytes
}

/** Serializes pairs as one `key\tvalue\n` line each. */
export function serializePairs(pairs: readonly KeyValuePair[]): ByteString {
  return pairs.map(([key, value]) => `${key}\t${value}\n`).join('')
}

/** Parses the output of `serializePairs`. */
export function parsePairs(data: ByteString): KeyValuePair[] {
  return linesOf(data).map(parsePair)
}

/** Parses one `key\tvalue` line. The output file of a prerecorded job can have lines without a tab. */
export function parsePair(line: ByteString): KeyValuePair {
  const tab = line.indexOf('\t')
  if (tab < 0) return [line, '']
  return [line.slice(0, tab), parseValue(line.slice(tab + 1))]
}

/** Parses a value. A string that looks like a number has `AMBIGUOUS_STRING_MARKER`, so it stays a string. */
function parseValue(text: ByteString): ValueOfPair {
  const number = Number(text)
  return Number.isFinite(number) && String(number) === text ? number : text
}

/** Sorts numbers first, in ascending order, and then strings by their bytes. */
export function comparePairValues(a: ValueOfPair, b: ValueOfPair): number {
  if (typeof a === 'number') return typeof b === 'number' ? a - b : -1
  if (typeof b === 'number') return 1
  return (
    compareByteStrings(withoutAmbiguousStringMarker(a), withoutAmbiguousStringMarker(b)) || compareByteStrings(a, b)
  )
}

export const compareByteStrings = (a: ByteString, b: ByteString): number => (a < b ? -1 : a > b ? 1 : 0)

/** Spaces separate the values of a group, so spaces inside a value must be escaped. */
const ESCAPES = { ' ': '%20', '%': '%25' } as const
const escaped = (value: ValueOfPair) =>
  typeof value === 'number' ? value : value.replace(/[ %]/g, (character) => ESCAPES[character as ' ' | '%'])
const unescaped = (text: ByteString) => text.replaceAll('%20', ' ').replaceAll('%25', '%')

/** Serializes groups as one `key\tvalue value …\n` line each. */
export function serializeKeysWithValues(groups: readonly KeyWithValues[]): ByteString {
  return groups.map(([key, values]) => `${key}\t${values.map(escaped).join(' ')}\n`).join('')
}

/** Parses the output of `serializeKeysWithValues`. */
export function parseKeysWithValues(data: ByteString): KeyWithValues[] {
  return linesOf(data).map((line) => {
    const tab = line.indexOf('\t')
    return [
      line.slice(0, tab),
      line
        .slice(tab + 1)
        .split(' ')
        .map((text) => parseValue(unescaped(text))),
    ]
  })
}

function linesOf(data: ByteString): ByteString[] {
  return data === '' ? [] : data.slice(0, -1).split('\n')
}
