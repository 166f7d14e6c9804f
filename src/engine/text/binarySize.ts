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

/** Like `formatBinarySize`, but uses MB if the size is not a multiple of 0.25 GB: `1,100 MB` instead of `1.07 GB`. */
export function formatExactBinarySize(bytes: number): string {
  const fits = (unitBytes: number) =>
    bytes >= unitBytes && (unitBytes === BYTES_PER_MB || Number.isInteger((4 * bytes) / unitBytes))
  const power = Math.max(
    0,
    UNITS.findLastIndex((_, i) => fits(UNIT_FACTOR ** i)),
  )
  return `${(bytes / UNIT_FACTOR ** power).toLocaleString('en', { maximumFractionDigits: 2 })} ${UNITS[power]}`
}
