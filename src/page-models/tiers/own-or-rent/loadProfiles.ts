import { createArray, typedObjectKeys } from '../../../engine/text/collections.ts'

/** The number of machines needed in each hour of a day, or in each month of a year. */
export type LoadProfile = readonly number[]

export const LOAD_CHART_MAX_MACHINES = 100

/** The preset loads. They are invented examples with typical shapes. */
export const LOAD_PRESETS = {
  sale: [3, 2, 2, 1, 1, 2, 3, 4, 5, 5, 6, 6, 6, 5, 5, 6, 6, 7, 9, 22, 100, 24, 7, 3],
  office: [4, 3, 3, 3, 3, 4, 8, 22, 55, 76, 80, 78, 60, 72, 77, 70, 54, 30, 14, 9, 7, 6, 5, 4],
  steady: [62, 60, 58, 57, 57, 58, 60, 63, 66, 68, 69, 70, 70, 69, 69, 68, 68, 69, 70, 70, 69, 67, 65, 63],
  shop: [22, 16, 17, 18, 18, 16, 15, 16, 20, 27, 62, 95],
  startup: [2, 3, 4, 6, 8, 11, 16, 23, 32, 45, 64, 90],
} as const satisfies Record<string, LoadProfile>

export type LoadPresetName = keyof typeof LOAD_PRESETS

export const findLoadPresetName = (load: LoadProfile): LoadPresetName | undefined =>
  typedObjectKeys(LOAD_PRESETS).find((name) => LOAD_PRESETS[name].join() === load.join())

/** The day or year that a load profile covers, divided into time slots (hours or months) of equal length. */
export interface LoadProfilePeriod {
  readonly name: 'day' | 'year'
  readonly slot: string
  readonly slot_h: number
  readonly slots: readonly string[]
  /** The word that precedes a slot's name in a sentence: "At" for an hour, "In" for a month. */
  readonly when: string
}

const DAY: LoadProfilePeriod = {
  name: 'day',
  slot: 'hour',
  slot_h: 1,
  when: 'At',
  slots: createArray(24, (hour) => `${hour}:00`),
}
const YEAR: LoadProfilePeriod = {
  name: 'year',
  slot: 'month',
  slot_h: (365 * 24) / 12,
  when: 'In',
  slots: 'January February March April May June July August September October November December'.split(' '),
}

export const periodOfLoadProfile = (load: LoadProfile): LoadProfilePeriod =>
  load.length === YEAR.slots.length ? YEAR : DAY

/** A point on the load chart at which the user is drawing. */
export interface LoadChartPoint {
  readonly slot: number
  readonly machines: number
}

/**
 * Returns the load with a straight line drawn between two points. The line fills any slots that a fast pointer skipped.
 */
export function interpolateLoadBetweenPoints(load: LoadProfile, from: LoadChartPoint, to: LoadChartPoint): LoadProfile {
  return load.map((old, slot) => {
    const fraction = slot === to.slot ? 1 : (slot - from.slot) / (to.slot - from.slot)
    return fraction > 0 && fraction <= 1 ? Math.round(from.machines + fraction * (to.machines - from.machines)) : old
  })
}
