import { integersBetween, QueryParser, typedKeys } from '../../../ui/sheet/query.ts'
import { type Growth, YEARS, yearly } from './growth.ts'

export const FIGURES = { growth: 'Growth', size: 'Data size', pass: 'Scan time' } as const

export interface Place extends Growth {
  readonly year: number
  readonly show: keyof typeof FIGURES
}

/** `DataGrowthSources.tsx` explains where these values come from. */
export const START: Place = {
  show: 'pass',
  year: 2020,
  machines: 100,
  data_tb: 0.5,
  data_percent: Math.round(yearly(10, 5)),
  disk_tb: 1,
  disk_percent: Math.round(yearly(1e6 / 1370, 20)),
  rate_mb_s: 100,
  rate_percent: Math.round(yearly(100 / 4.4, 20)),
}

/** Returns 1, 2, 5, 10, … from one power of ten to another. */
const oneTwoFive = (from: number, to: number) =>
  integersBetween(from, to)
    .flatMap((power) => [1, 2, 5].map((digit) => Number(`${digit}e${power}`)))
    .slice(0, -2)

export type ValueName = Exclude<keyof Place, 'show'>

/** The allowed values of each slider. */
export const STOPS: Readonly<Record<ValueName, readonly number[]>> = {
  year: YEARS,
  machines: oneTwoFive(0, 4),
  data_tb: oneTwoFive(-2, 5),
  data_percent: integersBetween(0, 130),
  disk_tb: oneTwoFive(-1, 2),
  disk_percent: integersBetween(0, 60),
  rate_mb_s: oneTwoFive(1, 4),
  rate_percent: integersBetween(0, 60),
}

export function readAddress(rest: string): { readonly place: Place; readonly faults: readonly string[] } {
  const query = new QueryParser(rest)
  const place = { ...START, show: query.oneOf('show', typedKeys(FIGURES)) ?? START.show }
  for (const name of typedKeys(STOPS)) place[name] = query.oneOf(name, STOPS[name]) ?? START[name]
  return { place, faults: query.faults }
}

export const readPlace = (rest: string): Place => readAddress(rest).place

export const formatPlace = (place: Place): string =>
  typedKeys(START)
    .map((name) => `${name}=${place[name]}`)
    .join('&')
