import type { DhtId } from '../../dht/identifiers.ts'
import type { IdRange } from '../idRanges.ts'
import type { OverlaySettings } from '../settings.ts'

/** Defines how an ID is split into digits of base 2^b. */
export type IdDigitFormat = Pick<OverlaySettings, 'bits' | 'digitBits'>

export const getRadixOfIdDigits = ({ digitBits }: IdDigitFormat): number => 1 << digitBits
export const getIdDigitCount = ({ bits, digitBits }: IdDigitFormat): number => bits / digitBits

/** Returns one digit of an ID. Index 0 is the leftmost digit. */
export const getIdDigit = (id: DhtId, index: number, digits: IdDigitFormat): number =>
  (id >>> (digits.bits - (index + 1) * digits.digitBits)) & (getRadixOfIdDigits(digits) - 1)

/** Returns the number of leading digits that two IDs share. The Pastry paper calls this shl. */
export const sharedPrefixLength = (a: DhtId, b: DhtId, { bits, digitBits }: IdDigitFormat): number =>
  Math.floor((Math.clz32(a ^ b) - 32 + bits) / digitBits)

export const formatIdDigits = (id: DhtId, digits: IdDigitFormat): string =>
  id.toString(getRadixOfIdDigits(digits)).toUpperCase().padStart(getIdDigitCount(digits), '0')

/** Returns the range of IDs that start with the first `row` digits of `id`, followed by `digit`. */
export function getIdRangeWithPrefix(id: DhtId, row: number, digit: number, digits: IdDigitFormat): IdRange {
  const size = 2 ** (digits.bits - (row + 1) * digits.digitBits)
  return { low: id - (id % (size * getRadixOfIdDigits(digits))) + digit * size, size }
}
