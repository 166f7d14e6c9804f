import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'

/** All growth is measured from this year, as on slide 37 of the lecture. */
export const DATA_GROWTH_FIRST_YEAR = 2010
export const DATA_GROWTH_LAST_YEAR = 2030
export const DATA_GROWTH_YEARS = inclusiveIntegerRange(DATA_GROWTH_FIRST_YEAR, DATA_GROWTH_LAST_YEAR)
export const SECONDS_PER_DAY = 86_400

/**
 * The data size, disk capacity and read speed in the first year, each with its annual growth in percent. Each machine
 * has one disk.
 */
export interface DataGrowthParameters {
  readonly data_tb: number
  readonly data_percent: number
  readonly disk_tb: number
  readonly disk_percent: number
  readonly rate_mb_s: number
  readonly rate_percent: number
  readonly machines: number
}

/** Returns the growth factor from the first year to `year`. */
export const growthFactorSinceFirstYear = (percent: number, year: number): number =>
  (1 + percent / 100) ** (year - DATA_GROWTH_FIRST_YEAR)

/** Returns the annual growth in percent that multiplies a value by `times` in `years` years. */
export const annualGrowthPercent = (times: number, years: number): number => 100 * (times ** (1 / years) - 1)

export const MOORES_LAW_ANNUAL_GROWTH_percent = annualGrowthPercent(2, 2)

/**
 * Rounds up to a whole number of machines. The value is first reduced very slightly, so that a floating-point result
 * such as 3.0000000000000004 gives 3 machines and not 4.
 */
const machinesFor = (quotient: number) => Math.ceil(quotient * (1 - 1e-12))

/** Returns the projected values for one year. */
export function projectDataGrowth(growth: DataGrowthParameters, year: number) {
  const data_bytes = growth.data_tb * 1e12 * growthFactorSinceFirstYear(growth.data_percent, year)
  const disk_bytes = growth.disk_tb * 1e12 * growthFactorSinceFirstYear(growth.disk_percent, year)
  const rate_bytes_s = growth.rate_mb_s * 1e6 * growthFactorSinceFirstYear(growth.rate_percent, year)
  const alone_s = data_bytes / rate_bytes_s
  return {
    data_bytes,
    disk_bytes,
    rate_bytes_s,
    /** The time for one machine to read all the data. */
    alone_s,
    /** The time to read all the data if each machine reads an equal part. */
    together_s: alone_s / growth.machines,
    /** The number of machines needed to store the data. */
    toHold: machinesFor(data_bytes / disk_bytes),
    /** The number of machines needed to read all the data within a day. */
    toRead: machinesFor(alone_s / SECONDS_PER_DAY),
  }
}

/**
 * Returns the first year in which this many machines are not enough, or undefined if they suffice until the last year.
 */
export const firstYearWithTooFewMachines = (
  growth: DataGrowthParameters,
  need: 'toHold' | 'toRead',
  machines: number,
): number | undefined => DATA_GROWTH_YEARS.find((year) => projectDataGrowth(growth, year)[need] > machines)
