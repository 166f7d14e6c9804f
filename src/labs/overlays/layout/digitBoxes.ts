import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { IdDigitFormat } from '../../../protocols/overlays/prefix/digits.ts'
import { formatIdDigits, sharedPrefixLength } from '../../../protocols/overlays/prefix/digits.ts'

/** One digit of an ID, compared with the same digit of a key. */
export interface IdDigitComparedWithKey {
  readonly digit: string
  /** Whether this digit and all earlier digits match the key. */
  readonly isPrefix: boolean
  readonly differs: boolean
}

/**
 * Returns the digits of an ID from left to right. If there are more than `maxBoxes` digits, the last box is an
 * ellipsis.
 */
export function compareIdDigitsWithKey(
  id: DhtId,
  key: DhtId,
  digits: IdDigitFormat,
  maxBoxes: number,
): IdDigitComparedWithKey[] {
  const wanted = formatIdDigits(key, digits)
  const shared = sharedPrefixLength(id, key, digits)
  const boxes = Array.from(formatIdDigits(id, digits), (digit, i) => ({
    digit,
    isPrefix: i < shared,
    differs: digit !== wanted[i],
  }))
  return boxes.length <= maxBoxes
    ? boxes
    : [...boxes.slice(0, maxBoxes - 1), { digit: '…', isPrefix: false, differs: false }]
}
