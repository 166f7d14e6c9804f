import type { UpdateWorkload } from './accessTimes.ts'

/** Doug Cutting's example: one terabyte, of which one percent changes. */
export const DEFAULT_UPDATE_WORKLOAD: UpdateWorkload = {
  records: 1e10,
  bytes: 100,
  percent: 1,
  seek_ms: 10,
  rate_mb_s: 100,
}

/** The smallest percentage of updated records that the chart shows. */
export const MIN_UPDATED_PERCENT = 0.0001

interface WorkloadField {
  readonly name: keyof UpdateWorkload
  readonly title: string
  readonly min: number
  readonly max: number
}

/** The input fields of the page, in display order. */
export const UPDATE_WORKLOAD_FIELDS: readonly WorkloadField[] = [
  { name: 'records', title: 'Number of records', min: 1, max: 1e15 },
  { name: 'bytes', title: 'Record size (bytes)', min: 1, max: 1e9 },
  { name: 'percent', title: 'Records updated (%)', min: MIN_UPDATED_PERCENT, max: 100 },
  { name: 'seek_ms', title: 'Seek time (ms)', min: 0.001, max: 1000 },
  { name: 'rate_mb_s', title: 'Transfer rate (MB/s)', min: 0.1, max: 1e6 },
]

/** Parses a typed number, such as 1e10 or 10,000,000,000. Returns undefined if it is invalid or out of range. */
export function parseWorkloadField({ min, max }: WorkloadField, text: string): number | undefined {
  const value = text.trim() === '' ? Number.NaN : Number(text.replace(/[\s,]/g, ''))
  return value >= min && value <= max ? value : undefined
}

/** Parses the untrusted URL state. Missing or invalid values fall back to the defaults. */
export function parseUpdateWorkload(rest: string): UpdateWorkload {
  const query = new URLSearchParams(rest)
  const read = UPDATE_WORKLOAD_FIELDS.map(
    (value) => [value.name, parseWorkloadField(value, query.get(value.name) ?? '')] as const,
  )
  return { ...DEFAULT_UPDATE_WORKLOAD, ...Object.fromEntries(read.filter(([, number]) => number !== undefined)) }
}

/** Returns a query such as `records=10000000000&bytes=100&percent=1&seek_ms=10&rate_mb_s=100`. */
export function formatUpdateWorkload(update: UpdateWorkload): string {
  return UPDATE_WORKLOAD_FIELDS.map(({ name }) => `${name}=${update[name]}`).join('&')
}
