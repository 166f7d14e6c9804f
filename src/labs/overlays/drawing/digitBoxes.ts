import type { Id } from '../../../protocols/dht/identifiers.ts'
import type { Digits } from '../../../protocols/overlays/prefix/digits.ts'
import { inDigits, sharedDigits } from '../../../protocols/overlays/prefix/digits.ts'

/** A digit of an identifier, held against that of a key. */
export interface DigitBox {
  readonly digit: string
  /** It and all before it are the key's. */
  readonly isPrefix: boolean
  readonly differs: boolean
}

/** The digits of an identifier from the left. Of more than `most`, the last box is an ellipsis. */
export function digitBoxes(id: Id, key: Id, digits: Digits, most: number): DigitBox[] {
  const wanted = inDigits(key, digits)
  const shared = sharedDigits(id, key, digits)
  const boxes = Array.from(inDigits(id, digits), (digit, i) => ({
    digit,
    isPrefix: i < shared,
    differs: digit !== wanted[i],
  }))
  return boxes.length <= most ? boxes : [...boxes.slice(0, most - 1), { digit: '…', isPrefix: false, differs: false }]
}
