import { inclusiveIntegerRange, typedObjectKeys } from '../../../engine/text/collections.ts'
import { createUrlCodecFromFields, urlChoiceField } from '../../../engine/text/urlCodec.ts'
import { annualGrowthPercent, DATA_GROWTH_YEARS, type DataGrowthParameters } from './growth.ts'

export const DATA_GROWTH_CHART_TITLES = {
  science: 'Data sources',
  growth: 'Growth',
  size: 'Data size',
  pass: 'Scan time',
} as const

export interface DataGrowthSettings extends DataGrowthParameters {
  readonly year: number
  readonly show: keyof typeof DATA_GROWTH_CHART_TITLES
}

/** Returns the sequence 1, 2, 5, 10, 20, 50, …, starting at 10^from and ending at 10^to. */
const oneTwoFive = (from: number, to: number) =>
  inclusiveIntegerRange(from, to)
    .flatMap((power) => [1, 2, 5].map((digit) => Number(`${digit}e${power}`)))
    .slice(0, -2)

export type DataGrowthSliderName = Exclude<keyof DataGrowthSettings, 'show'>

/** The allowed values of each slider. */
export const DATA_GROWTH_SLIDER_VALUES: Readonly<Record<DataGrowthSliderName, readonly number[]>> = {
  year: DATA_GROWTH_YEARS,
  machines: oneTwoFive(0, 4),
  data_tb: oneTwoFive(-2, 5),
  data_percent: inclusiveIntegerRange(0, 130),
  disk_tb: oneTwoFive(-1, 2),
  disk_percent: inclusiveIntegerRange(0, 60),
  rate_mb_s: oneTwoFive(1, 4),
  rate_percent: inclusiveIntegerRange(0, 60),
}

const sliderField = (name: DataGrowthSliderName, defaultValue: number) =>
  urlChoiceField(DATA_GROWTH_SLIDER_VALUES[name], defaultValue)

/**
 * Reads and writes the page's settings in the URL. The `DataGrowthSources` component explains where the default values
 * come from.
 */
export const dataGrowthUrlCodec = createUrlCodecFromFields<DataGrowthSettings>({
  show: urlChoiceField(typedObjectKeys(DATA_GROWTH_CHART_TITLES), 'pass'),
  year: sliderField('year', 2020),
  machines: sliderField('machines', 100),
  data_tb: sliderField('data_tb', 0.5),
  data_percent: sliderField('data_percent', Math.round(annualGrowthPercent(10, 5))),
  disk_tb: sliderField('disk_tb', 1),
  disk_percent: sliderField('disk_percent', Math.round(annualGrowthPercent(1e6 / 1370, 20))),
  rate_mb_s: sliderField('rate_mb_s', 100),
  rate_percent: sliderField('rate_percent', Math.round(annualGrowthPercent(100 / 4.4, 20))),
})
