import type { ByteString } from '../../../engine/input/utf8.ts'
import { compareByteStrings } from '../data/pairs.ts'
import {
  endOffsetOfKeyFieldRange,
  fieldOffsetsOfKey,
  type KeyFieldOptions,
  parseKeyFieldRanges,
  startOffsetOfKeyFieldRange,
} from './keyFields.ts'

/** The order in which a reducer receives its keys. */
export interface KeyComparator {
  /** Whether keys are sorted by their bytes, so that each key is its own sort key. */
  readonly isByteOrder: boolean
  /**
   * Converts a key to bytes that `<` puts in the comparator's order. A large sort calls this once for each key, so
   * that no comparison has to parse a key. The result may contain any byte, including tabs and line endings.
   */
  readonly sortKeyOf: (key: ByteString) => ByteString
  /** Returns -1, 0 or 1. Different keys can compare as equal. */
  readonly compare: (a: ByteString, b: ByteString) => number
}

/**
 * Returns the key order of Hadoop's KeyFieldBasedComparator or, if `keyFields` is undefined, the default byte order.
 */
export function createKeyComparator(keyFields: KeyFieldOptions | undefined): KeyComparator {
  const ranges = parseKeyFieldRanges(keyFields?.options ?? '')
  if (keyFields === undefined || ranges.length === 0) {
    return { isByteOrder: true, sortKeyOf: (key) => key, compare: compareByteStrings }
  }
  const { separator } = keyFields
  const sortKeyOf = (key: ByteString): ByteString => {
    const offsets = fieldOffsetsOfKey(key, separator)
    const parts = ranges.map((range) => {
      const start = startOffsetOfKeyFieldRange(key, offsets, range)
      const end = endOffsetOfKeyFieldRange(offsets, range, separator)
      const encode = range.isNumeric ? encodeNumberField : encodeTextField
      const encoded = start === undefined ? MISSING_FIELD : encode(key, start, end)
      return range.isReversed ? invertBytes(encoded) : encoded
    })
    return parts.join('')
  }
  return { isByteOrder: false, sortKeyOf, compare: (a, b) => compareByteStrings(sortKeyOf(a), sortKeyOf(b)) }
}

// The first byte of an encoded key field is one of these markers, so a missing field sorts first. No encoded field is a
// prefix of another. Encoded fields can therefore be concatenated, and inverting their bytes reverses their order.
const MISSING_FIELD = '\x00'
const NEGATIVE_FIELD = '\x01'
const OTHER_FIELD = '\x02'

function encodeTextField(key: ByteString, start: number, end: number): ByteString {
  // If the range starts beyond the end of a short field, the range has a negative length. Hadoop then sorts by this
  // negative length.
  if (end < start) return NEGATIVE_FIELD + String.fromCharCode(Math.max(0, 255 + end - start))
  const field = key.slice(start, end)
  return `${OTHER_FIELD}${field.includes('\x00') ? field.replaceAll('\x00', '\x00\x01') : field}\x00\x00`
}

/** Hadoop reads a minus sign, digits and a decimal point. It reads no plus sign, leading space or exponent. */
const NUMBER_PATTERN = /^(-?)0*(\d*)(?:\.(\d*)|(.))?/s

/** Encodes the digits instead of a floating-point value, so that numbers of any length keep their exact order. */
function encodeNumberField(key: ByteString, start: number, end: number): ByteString {
  // Hadoop always reads the first byte, which for an empty field is the separator.
  const field = key.slice(start, Math.max(end, start + 1))
  // If the numbers are equal, Hadoop compares the byte that follows the digits. A field without digits therefore sorts
  // by its first byte.
  const [, sign, whole = '', decimals = '', nextByte = '0'] = NUMBER_PATTERN.exec(field) ?? []
  let significant = decimals.length
  while (decimals[significant - 1] === '0') significant--
  const digitCount = String(whole.length)
  const magnitude = `${digitCount.length}${digitCount}${whole}${decimals.slice(0, significant)}\x00${nextByte}`
  const isNegative = sign === '-' && whole.length + significant > 0
  return isNegative ? NEGATIVE_FIELD + invertBytes(magnitude) : OTHER_FIELD + magnitude
}

function invertBytes(bytes: ByteString): ByteString {
  let inverted = ''
  for (let at = 0; at < bytes.length; at++) inverted += String.fromCharCode(255 - bytes.charCodeAt(at))
  return inverted
}
