const UNITS = [
  ['year', 365.25 * 86_400],
  ['day', 86_400],
  ['hour', 3600],
  ['minute', 60],
  ['second', 1],
  ['millisecond', 0.001],
] as const

const ROUNDED = new Intl.NumberFormat('en', { maximumSignificantDigits: 2 })
const LONG = new Intl.NumberFormat('en', { notation: 'compact', compactDisplay: 'long' })

/** Formats a duration with two significant digits: `35 days`, `5.6 hours`. */
export function timeText(seconds: number): string {
  const [unit, size] = UNITS.find(([, one]) => seconds >= one) ?? (['millisecond', 0.001] as const)
  const count = ROUNDED.format(seconds / size)
  return `${count} ${unit}${count === '1' ? '' : 's'}`
}

/** Formats a large number with a word for its magnitude: `10 billion`. */
export const countText = (count: number): string => LONG.format(count)

/** Formats a number of bytes with a decimal unit: `1 TB`. */
export function bytesText(bytes: number): string {
  const power = Math.min(8, Math.max(0, Math.floor(Math.log10(bytes) / 3)))
  return `${ROUNDED.format(bytes / 1000 ** power)} ${['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB', 'ZB', 'YB'][power]}`
}

/** Formats a number with two significant digits: `150`, `0.0067`. */
export const roundedText = (value: number): string => ROUNDED.format(value)
