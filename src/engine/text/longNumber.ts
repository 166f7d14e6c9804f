import { createMap, distinctItems } from './collections.ts'

/**
 * A number with more digits than a JavaScript number can hold, such as a time in nanoseconds. It is stored as its
 * original text.
 */
export class HighPrecisionNumber {
  readonly text: string

  constructor(text: string) {
    this.text = text
  }

  /** Returns a rounded value, for use in messages. */
  toJSON(): number {
    return Number(this.text)
  }
}

/** A double can always represent this many decimal digits. */
const SAFE_DIGITS = 15

/** Parses a number. Returns a `HighPrecisionNumber` if a plain number would lose digits. */
export function parseExactNumber(text: string): number | HighPrecisionNumber {
  const value = Number(text)
  const isShort = text.replace(/\D/g, '').length <= SAFE_DIGITS || /e/i.test(text)
  const isExact = /^-?\d+$/.test(text) ? Number.isSafeInteger(value) : String(value) === text
  return isShort || isExact ? value : new HighPrecisionNumber(text)
}

/** Returns the rank of each time in sorted order, starting at 0. Equal times get the same rank. */
export function timestampsToRanks(times: readonly (number | HighPrecisionNumber)[]): number[] {
  const texts = times.map((time) => (typeof time === 'number' ? formatWithoutExponent(time) : time.text).split('.'))
  const digits = Math.max(0, ...new Set(texts.map(([, fraction = '']) => fraction.length)))
  const values = texts.map(([whole, fraction = '']) => BigInt(`${whole}${fraction.padEnd(digits, '0')}`))
  const sorted = distinctItems(values).sort((a, b) => (a < b ? -1 : 1))
  const ranks = createMap(sorted, (_, rank) => rank)
  return values.map((value) => ranks.get(value) as number)
}

function formatWithoutExponent(value: number): string {
  const text = String(value)
  if (!text.includes('e')) return text
  return Number.isInteger(value) ? String(BigInt(value)) : value.toFixed(20)
}
