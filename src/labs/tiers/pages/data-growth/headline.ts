import {
  DATA_GROWTH_FIRST_YEAR,
  DATA_GROWTH_LAST_YEAR,
  firstYearWithTooFewMachines,
  growthFactorSinceFirstYear,
  MOORES_LAW_ANNUAL_GROWTH_percent,
  projectDataGrowth,
} from '../../../../page-models/tiers/data-growth/growth.ts'
import { DATA_SOURCES_CHART_LAST_YEAR } from '../../../../page-models/tiers/data-growth/growthRates.ts'
import type { DataGrowthSettings } from '../../../../page-models/tiers/data-growth/urlState.ts'
import {
  formatByteSize,
  formatReadableDuration,
  formatTwoSignificantDigits,
} from '../../../../ui/page/formatQuantities.ts'

/** Returns the headline for the selected chart and year. */
export function formatDataGrowthHeadline(settings: DataGrowthSettings): string {
  const { show, year } = settings
  const { data_bytes, disk_bytes, alone_s } = projectDataGrowth(settings, year)
  const lastYear = show === 'science' ? DATA_SOURCES_CHART_LAST_YEAR : year
  const factor = (percent: number) => formatTwoSignificantDigits(growthFactorSinceFirstYear(percent, lastYear))
  if (show === 'science')
    return `From ${DATA_GROWTH_FIRST_YEAR} to ${lastYear}, the amount of all data grows *${factor(settings.data_percent)}×*, and transistor counts (Moore’s law) grow ${factor(MOORES_LAW_ANNUAL_GROWTH_percent)}×.`
  if (show === 'growth')
    return `From ${DATA_GROWTH_FIRST_YEAR} to ${lastYear}, data grows *${factor(settings.data_percent)}×*, transistor counts (Moore’s law) grow ${factor(MOORES_LAW_ANNUAL_GROWTH_percent)}×, and disk read speed grows ${factor(settings.rate_percent)}×.`
  const first = firstYearWithTooFewMachines(settings, show === 'size' ? 'toHold' : 'toRead', 1)
  if (show === 'size') {
    const limitText = first
      ? `The data becomes too large for one machine in *${first}*`
      : `One machine is still enough in ${DATA_GROWTH_LAST_YEAR}`
    return `In ${year}, the data size is ${formatByteSize(data_bytes)} and one machine stores ${formatByteSize(disk_bytes)}. ${limitText}.`
  }
  const limitText = first
    ? `From *${first}* on, a scan takes more than a day`
    : `Even in ${DATA_GROWTH_LAST_YEAR}, a scan takes at most a day`
  return `In ${year}, one machine needs ${formatReadableDuration(alone_s)} to scan ${formatByteSize(data_bytes)} of data. ${limitText}.`
}
