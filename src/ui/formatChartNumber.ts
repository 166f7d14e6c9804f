const PLAIN = new Intl.NumberFormat('en', { maximumSignificantDigits: 4 })
const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 })

/** Formats a number for a sentence or a table: `16,384`, `0.2516`, `2e-6`. Integers are never rounded. */
export function formatChartNumber(value: number): string {
  const size = Math.abs(value)
  if (!Number.isFinite(value)) return '–'
  if (size === 0) return '0'
  if (size < 1e-4) return value.toExponential(2).replace(/\.?0+e/, 'e')
  return (size >= 1000 ? WHOLE : PLAIN).format(value)
}
