import type { Id } from '../../dht/identifiers.ts'
import type { IdRange } from '../ranges.ts'
import type { Rules } from '../rules.ts'

/** Defines how an ID is split into digits of base 2^b. */
export type Digits = Pick<Rules, 'bits' | 'digitBits'>

export const baseOf = ({ digitBits }: Digits): number => 1 << digitBits
export const digitCount = ({ bits, digitBits }: Digits): number => bits / digitBits

/** Returns one digit of an ID. Index 0 is the leftmost digit. */
export const digitAt = (id: Id, place: number, digits: Digits): number =>
  (id >>> (digits.bits - (place + 1) * digits.digitBits)) & (baseOf(digits) - 1)

/** Returns the number of leading digits that two IDs share. The Pastry paper calls this shl. */
export const sharedDigits = (a: Id, b: Id, { bits, digitBits }: Digits): number =>
  Math.floor((Math.clz32(a ^ b) - 32 + bits) / digitBits)

export const inDigits = (id: Id, digits: Digits): string =>
  id.toString(baseOf(digits)).toUpperCase().padStart(digitCount(digits), '0')

/** Returns the range of IDs that start with the first `row` digits of `id`, followed by `digit`. */
export function prefixRange(id: Id, row: number, digit: number, digits: Digits): IdRange {
  const size = 2 ** (digits.bits - (row + 1) * digits.digitBits)
  return { low: id - (id % (size * baseOf(digits))) + digit * size, size }
}
