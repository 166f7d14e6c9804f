import type { Bytes, Pair, Value } from './state.ts'
import { withoutStringMark } from './text.ts'

/** A key with all the values that a reducer received for it, in ascending order. */
export type Group = readonly [key: Bytes, values: readonly Value[]]

/** Returns the size of a value as a Hadoop IntWritable, DoubleWritable or length-prefixed Text. */
function valueBytes(value: Value): number {
  if (typeof value === 'number') return Number.isInteger(value) ? 4 : 8
  const { length } = withoutStringMark(value)
  return lengthBytes(length) + length
}

/** Returns the size of a key and its value without framing. Transfer and sort times are based on this size. */
export function bytesOfPair([key, value]: Pair): number {
  return key.length + valueBytes(value)
}

/** Returns the size of a pair in Hadoop's serialization, where the key is a length-prefixed Text. */
export function writtenBytes(pair: Pair): number {
  return lengthBytes(pair[0].length) + bytesOfPair(pair)
}

/** The overhead of Hadoop's uncompressed partition file (IFile): two end markers and a checksum. */
export const EMPTY_FILE_BYTES = 2 + 4

/** Returns the size of a pair in an IFile, where the lengths of its key and value precede it. */
export function bytesInFile(pair: Pair): number {
  const bytes = writtenBytes(pair)
  const value = valueBytes(pair[1])
  return lengthBytes(bytes - value) + lengthBytes(value) + bytes
}

/**
 * Returns the size of a length in Hadoop's variable-length encoding: one byte up to 127, otherwise a count byte plus
 * the digits.
 */
function lengthBytes(length: number): number {
  return length <= 127 ? 1 : 1 + Math.ceil(Math.log2(length + 1) / 8)
}

/** Orders keys by their bytes, as Hadoop compares Text. */
export function byKey(a: readonly [Bytes, ...unknown[]], b: readonly [Bytes, ...unknown[]]): number {
  return a[0] < b[0] ? -1 : a[0] > b[0] ? 1 : 0
}

/** Serializes pairs as one `key\tvalue\n` line each. */
export function writePairs(pairs: readonly Pair[]): Bytes {
  return pairs.map(([key, value]) => `${key}\t${value}\n`).join('')
}

/** Parses the output of `serializePairs`. */
export function pairsIn(data: Bytes): Pair[] {
  return linesOf(data).map(pairIn)
}

/** Parses one `key\tvalue` line. */
export function pairIn(line: Bytes): Pair {
  const tab = line.indexOf('\t')
  return [line.slice(0, tab), valueIn(line.slice(tab + 1))]
}

/** Parses a value. A string that looks like a number has `STRING_MARK`, so it stays a string. */
function valueIn(text: Bytes): Value {
  const number = Number(text)
  return Number.isFinite(number) && String(number) === text ? number : text
}

/** Sorts numbers first, in ascending order, and then strings by their bytes. */
export function byValue(a: Value, b: Value): number {
  if (typeof a === 'number') return typeof b === 'number' ? a - b : -1
  if (typeof b === 'number') return 1
  return compareBytes(withoutStringMark(a), withoutStringMark(b)) || compareBytes(a, b)
}

const compareBytes = (a: Bytes, b: Bytes) => (a < b ? -1 : a > b ? 1 : 0)

/** Spaces separate the values of a group, so spaces inside a value must be escaped. */
const ESCAPES = { ' ': '%20', '%': '%25' } as const
const escaped = (value: Value) =>
  typeof value === 'number' ? value : value.replace(/[ %]/g, (sign) => ESCAPES[sign as ' ' | '%'])
const unescaped = (text: Bytes) => text.replaceAll('%20', ' ').replaceAll('%25', '%')

/** Serializes groups as one `key\tvalue value …\n` line each. */
export function writeGroups(groups: readonly Group[]): Bytes {
  return groups.map(([key, values]) => `${key}\t${values.map(escaped).join(' ')}\n`).join('')
}

/** Parses the output of `serializeKeyGroups`. */
export function groupsIn(data: Bytes): Group[] {
  return linesOf(data).map((line) => {
    const tab = line.indexOf('\t')
    return [
      line.slice(0, tab),
      line
        .slice(tab + 1)
        .split(' ')
        .map((text) => valueIn(unescaped(text))),
    ]
  })
}

function linesOf(data: Bytes): Bytes[] {
  return data === '' ? [] : data.slice(0, -1).split('\n')
}
