import { wholeNumbers } from '../../../ui/sheet/query.ts'

/** The year that the chart of slide 37 counts from. */
export const FIRST_YEAR = 2010
export const LAST_YEAR = 2030
export const YEARS = wholeNumbers(FIRST_YEAR, LAST_YEAR)
export const DAY_s = 86_400

/** Data, and machines with one disk each, in the first year; each grows by so many percent a year. */
export interface Growth {
  readonly data_tb: number
  readonly data_percent: number
  readonly disk_tb: number
  readonly disk_percent: number
  readonly rate_mb_s: number
  readonly rate_percent: number
  readonly machines: number
}

/** How things stand in one year. */
export interface Standing {
  readonly data_bytes: number
  readonly disk_bytes: number
  readonly rate_bytes_s: number
  /** Reading everything once, on one machine. */
  readonly alone_s: number
  /** The same, where each of the machines reads an equal part. */
  readonly together_s: number
  /** The fewest machines that hold the data, and that read it within a day. */
  readonly toHold: number
  readonly toRead: number
}

/** So many times as much as in the first year. */
export const increase = (percent: number, year: number): number => (1 + percent / 100) ** (year - FIRST_YEAR)

/** The percent a year that make so many times as much in so many years. */
export const yearly = (times: number, years: number): number => 100 * (times ** (1 / years) - 1)

export const MOORE_percent = yearly(2, 2)

/** A quotient that is whole must not cost a machine more for an error in its last digit. */
const machinesFor = (quotient: number) => Math.ceil(quotient * (1 - 1e-12))

export function standingIn(growth: Growth, year: number): Standing {
  const data_bytes = growth.data_tb * 1e12 * increase(growth.data_percent, year)
  const disk_bytes = growth.disk_tb * 1e12 * increase(growth.disk_percent, year)
  const rate_bytes_s = growth.rate_mb_s * 1e6 * increase(growth.rate_percent, year)
  const alone_s = data_bytes / rate_bytes_s
  return {
    data_bytes,
    disk_bytes,
    rate_bytes_s,
    alone_s,
    together_s: alone_s / growth.machines,
    toHold: machinesFor(data_bytes / disk_bytes),
    toRead: machinesFor(alone_s / DAY_s),
  }
}

/** The first year in which so many machines are too few; undefined where they do until the last one. */
export const firstYearShort = (growth: Growth, need: 'toHold' | 'toRead', machines: number): number | undefined =>
  YEARS.find((year) => standingIn(growth, year)[need] > machines)
