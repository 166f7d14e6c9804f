// The spellings of one number. A point or a comma can be a decimal mark or can separate thousands.

import { parsePastedNumber } from '../engine/text/pastedNumber.ts'

/** One way to read the points, commas and spaces inside the numbers of an entry. */
export interface NumberNotation {
  /** Decides whether "1,125" or "1.125" is 1125. Undefined if no number can have a separator of thousands. */
  readonly thousands: ',' | '.' | undefined
  readonly hasDecimalComma: boolean
}

/** Matches a number whose value depends on the notation. */
const AMBIGUOUS_NUMBER = /(?<![\d.,])[1-9]\d{0,2}[.,]\d{3}(?![.,]?\d|e[-+]?\d)/g

export const findLastAmbiguousNumber = (text: string): string | undefined => text.match(AMBIGUOUS_NUMBER)?.at(-1)

export const replaceAmbiguousNumber = (text: string, number: string, spelling: string): string =>
  text.replace(AMBIGUOUS_NUMBER, (found) => (found === number ? spelling : found))

/** Returns undefined unless the whole text is one number in this notation. */
export function readNumber(text: string, { thousands, hasDecimalComma }: NumberNotation): number | undefined {
  const digits = text.replace(AMBIGUOUS_NUMBER, (number) =>
    thousands !== undefined && number.includes(thousands) ? number.replace(thousands, '') : `${number}0`,
  )
  const hasGroups = /\d[ '’_]\d|[.,].*[.,]/.test(digits)
  if (hasGroups ? thousands === undefined : digits.includes(',') && !hasDecimalComma) return undefined
  const parsed = parsePastedNumber(digits)
  return parsed.ok ? parsed.value : undefined
}

/** Whether `exact`, rounded up or down to the decimal places of `result`, gives `result`. */
export function roundsTo(exact: number, result: number): boolean {
  const [digits = '', exponent = '0'] = String(result).split('e')
  const step = 10 ** (Number(exponent) - (digits.split('.')[1]?.length ?? 0))
  // The margin absorbs the error of floating point, which makes 0.3 − 0.2 slightly less than 0.1.
  return Math.abs(exact - result) < step * (1 - 1e-6)
}
