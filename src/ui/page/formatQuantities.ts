import { clamp } from '../../scene/graphics/geometry.ts'

const UNITS = [
  ['year', 365.25 * 86_400],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
  ['millisecond', 0.001],
] as const

const TWO_DIGIT_FORMAT = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 })
const LARGE_NUMBER_FORMAT = new Intl.NumberFormat('en', { notation: 'compact', compactDisplay: 'long' })

/** Formats a duration with two significant digits: `35 days`, `5.6 hours`. */
export function formatReadableDuration(seconds: number): string {
  const [unit, size] = UNITS.find(([, one]) => seconds >= one) ?? (['millisecond', 0.001] as const)
  const count = TWO_DIGIT_FORMAT.format(seconds / size)
  return `${count} ${unit}${count === '1' ? '' : 's'}`
}

/** Formats a large number with a word for its magnitude: `10 billion`. */
export const formatLargeNumber = (count: number): string => LARGE_NUMBER_FORMAT.format(count)

/** Formats a number of bytes with a decimal unit: `1 TB`. */
export function formatByteSize(bytes: number): string {
  const power = clamp(Math.floor(Math.log10(bytes) / 3), 0, 8)
  return `${TWO_DIGIT_FORMAT.format(bytes / 1000 ** power)} ${['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB', 'ZB', 'YB'][power]}`
}

/** Formats a number with two significant digits: `150`, `0.0067`. */
export const formatTwoSignificantDigits = (value: number): string => TWO_DIGIT_FORMAT.format(value)
