// Sizes as HDFS and its textbooks write them: 1 KB is 2^10 bytes, 1 MB is 2^20 bytes, and so on.

const UNITS = ['B', 'KB', 'MB', 'GB', 'TB', 'PB'] as const
const UNIT_FACTOR = 1024

export const BYTES_PER_MB = 2 ** 20
export const BYTES_PER_TB = 2 ** 40

/** Formats a size in the largest unit that fits, with at most two decimals: `44 MB`, `1.5 GB`. */
export function formatBinarySize(bytes: number): string {
  const power = Math.max(
    0,
    UNITS.findLastIndex((_, i) => bytes >= UNIT_FACTOR ** i),
  )
  return `${Number((bytes / UNIT_FACTOR ** power).toFixed(2))} ${UNITS[power]}`
}

/**
 * Like `formatBinarySize`, but uses MB where GB or TB would need rounding: `1,100 MB`. Only a fraction of 1 MB is
 * rounded.
 */
export function formatExactBinarySize(bytes: number): string {
  const fits = (unitBytes: number) =>
    bytes >= unitBytes && (unitBytes === BYTES_PER_MB || Number.isInteger((4 * bytes) / unitBytes))
  const power = Math.max(
    0,
    UNITS.findLastIndex((_, i) => fits(UNIT_FACTOR ** i)),
  )
  return `${(bytes / UNIT_FACTOR ** power).toLocaleString('en', { maximumFractionDigits: 2 })} ${UNITS[power]}`
}

const MAX_SIZE_TEXT_LENGTH = 100
const NUMBER = String.raw`\d{1,3}(?:[, ]\d{3})+(?:\.\d+)?|\d*[.,]?\d+`
const UNIT = '(?:[kmgtp]i?|kilo|kibi|mega|mebi|giga|gibi|tera|tebi|peta)?(?:b|bytes?)?'
const SIZE = new RegExp(`^(${NUMBER})[ -]?(${UNIT})[.,;]?$`)

/**
 * Reads a size as a problem sheet writes it, such as "300 MB", "1.5GiB" or "1,024 megabytes". A number without a unit is
 * in MB. Returns whole bytes, or undefined if the text is not a size.
 */
export function parseBinarySize(text: string): number | undefined {
  if (text.length > MAX_SIZE_TEXT_LENGTH) return undefined
  const [, digits, unit = ''] = SIZE.exec(text.trim().replace(/\s+/g, ' ').toLowerCase()) ?? []
  if (digits === undefined) return undefined
  // A comma before exactly three digits separates thousands. Any other comma is a decimal comma.
  const plain = /^[1-9]\d{0,2}([, ]\d{3})+(\.|$)/.test(digits) ? digits.replace(/[, ]/g, '') : digits.replace(',', '.')
  const bytes = Number(plain) * UNIT_FACTOR ** 'bkmgtp'.indexOf(unit[0] ?? 'm')
  return Number.isFinite(bytes) ? Math.round(bytes) : undefined
}
