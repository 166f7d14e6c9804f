import { integersBetween, QueryParser, typedKeys } from '../../../../ui/page/queryParser.ts'
import { annualGrowthPercent, type DataGrowthParameters, GROWTH_YEARS } from './growth.ts'

export const DATA_GROWTH_CHARTS = { growth: 'Growth', size: 'Data size', pass: 'Scan time' } as const

export interface DataGrowthSettings extends DataGrowthParameters {
  readonly year: number
  readonly show: keyof typeof DATA_GROWTH_CHARTS
}

/** `DataGrowthSources.tsx` explains where these values come from. */
export const DEFAULT_DATA_GROWTH: DataGrowthSettings = {
  show: 'pass',
  year: 2020,
  machines: 100,
  data_tb: 0.5,
  data_percent: Math.round(annualGrowthPercent(10, 5)),
  disk_tb: 1,
  disk_percent: Math.round(annualGrowthPercent(1e6 / 1370, 20)),
  rate_mb_s: 100,
  rate_percent: Math.round(annualGrowthPercent(100 / 4.4, 20)),
}

/** Returns 1, 2, 5, 10, … from one power of ten to another. */
const oneTwoFive = (from: number, to: number) =>
  integersBetween(from, to)
    .flatMap((power) => [1, 2, 5].map((digit) => Number(`${digit}e${power}`)))
    .slice(0, -2)

export type DataGrowthSliderName = Exclude<keyof DataGrowthSettings, 'show'>

/** The allowed values of each slider. */
export const DATA_GROWTH_SLIDER_STOPS: Readonly<Record<DataGrowthSliderName, readonly number[]>> = {
  year: GROWTH_YEARS,
  machines: oneTwoFive(0, 4),
  data_tb: oneTwoFive(-2, 5),
  data_percent: integersBetween(0, 130),
  disk_tb: oneTwoFive(-1, 2),
  disk_percent: integersBetween(0, 60),
  rate_mb_s: oneTwoFive(1, 4),
  rate_percent: integersBetween(0, 60),
}

export function parseDataGrowthUrl(rest: string): {
  readonly place: DataGrowthSettings
  readonly faults: readonly string[]
} {
  const query = new QueryParser(rest)
  const settings = {
    ...DEFAULT_DATA_GROWTH,
    show: query.oneOf('show', typedKeys(DATA_GROWTH_CHARTS)) ?? DEFAULT_DATA_GROWTH.show,
  }
  for (const name of typedKeys(DATA_GROWTH_SLIDER_STOPS))
    settings[name] = query.oneOf(name, DATA_GROWTH_SLIDER_STOPS[name]) ?? DEFAULT_DATA_GROWTH[name]
  return { place: settings, faults: query.faults }
}

export const dataGrowthSettingsFromUrl = (rest: string): DataGrowthSettings => parseDataGrowthUrl(rest).place

export const formatDataGrowthUrl = (settings: DataGrowthSettings): string =>
  typedKeys(DEFAULT_DATA_GROWTH)
    .map((name) => `${name}=${settings[name]}`)
    .join('&')
