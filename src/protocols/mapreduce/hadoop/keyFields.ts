import type { ByteString } from '../../../engine/input/utf8.ts'

/** The settings of Hadoop's KeyFieldBasedPartitioner or KeyFieldBasedComparator. */
export interface KeyFieldOptions {
  /** Options in the style of Unix `sort`, such as `-k1,1 -k2,2nr`. May be empty. */
  readonly options: string
  /** The separator between the fields of a key. Not empty. */
  readonly separator: ByteString
}

/** One `-k` option. Fields and bytes are numbered from 1. */
export interface KeyFieldRange {
  readonly firstField: number
  readonly firstByte: number
  /** The field in which the range ends, or 0 if it extends to the end of the key. */
  readonly lastField: number
  /** The last byte within `lastField`, or 0 if the range extends to the end of that field. */
  readonly lastByte: number
  readonly isNumeric: boolean
  readonly isReversed: boolean
}

const RANGE_PATTERN = /^-k(0*[1-9]\d{0,8})(?:\.(0*[1-9]\d{0,8}))?([nr]*)(?:,(\d{1,9})(?:\.(\d{1,9}))?([nr]*))?$/
/** These flags apply to every range without flags of its own. Hadoop does not recognize `-rn`. */
const GLOBAL_FLAGS: readonly string[] = ['-n', '-r', '-nr']

/** Splits the options into words, and joins `-k 2` to `-k2`. */
const optionWords = (options: string): string[] => options.replace(/(^|\s)-k\s+/g, '$1-k').match(/\S+/g) ?? []

/** Returns the words that are neither a valid `-k` option nor a flag. Hadoop ignores such a word, or fails. */
export function findInvalidKeyFieldOptions(options: string): string[] {
  return optionWords(options).filter((word) => !GLOBAL_FLAGS.includes(word) && !RANGE_PATTERN.test(word))
}

/** Returns the ranges in order, and skips invalid words. Flags without any `-k` option apply to the whole key. */
export function parseKeyFieldRanges(options: string): KeyFieldRange[] {
  if (options === '') return []
  const words = optionWords(options)
  const globalFlags = words.filter((word) => GLOBAL_FLAGS.includes(word)).join('')
  const matches = words.map((word) => RANGE_PATTERN.exec(word)).filter((match) => match !== null)
  const parts: readonly (readonly (string | undefined)[])[] = matches.length > 0 ? matches : [[]]
  return parts.map(([, firstField = 1, firstByte = 1, startFlags = '', lastField = 0, lastByte = 0, endFlags = '']) => {
    const flags = startFlags + endFlags || globalFlags
    return {
      firstField: Number(firstField),
      firstByte: Number(firstByte),
      lastField: Number(lastField),
      lastByte: Number(lastByte),
      isNumeric: flags.includes('n'),
      isReversed: flags.includes('r'),
    }
  })
}

/**
 * Returns the offset at which each field of a key starts, plus the offset at which one more field would start.
 * This copies a bug in Hadoop, so that keys go to the same reducers: if the separator has several bytes, the offsets
 * are too large from the third field on.
 */
export function fieldOffsetsOfKey(key: ByteString, separator: ByteString): number[] {
  const offsets = [0]
  const excess = separator.length - 1
  for (let at = key.indexOf(separator); at >= 0; at = key.indexOf(separator, at + 1)) {
    offsets.push(at + 1 + offsets.length * excess)
  }
  offsets.push(key.length + 1 + offsets.length * excess)
  return offsets
}

/** Returns the offset of a range's first byte, or undefined if the key ends before the range starts. */
export function startOffsetOfKeyFieldRange(
  key: ByteString,
  offsets: readonly number[],
  range: KeyFieldRange,
): number | undefined {
  const start = (offsets[range.firstField - 1] ?? key.length) + range.firstByte - 1
  return start < key.length ? start : undefined
}

/** Returns the offset after a range's last byte. As in Hadoop, a byte position may reach into the following fields. */
export function endOffsetOfKeyFieldRange(
  offsets: readonly number[],
  range: KeyFieldRange,
  separator: ByteString,
): number {
  const fieldStart = offsets[range.lastField - 1]
  const nextFieldStart = offsets[range.lastField]
  if (fieldStart === undefined || nextFieldStart === undefined) return Number.POSITIVE_INFINITY
  return range.lastByte === 0 ? nextFieldStart - separator.length : fieldStart + range.lastByte
}
