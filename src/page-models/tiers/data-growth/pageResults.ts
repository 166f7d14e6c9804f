import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import {
  firstYearWithTooFewMachines,
  growthFactorSinceFirstYear,
  MOORES_LAW_ANNUAL_GROWTH_percent,
  projectDataGrowth,
} from './growth.ts'
import { growthRatesInSelectedChart } from './growthRates.ts'
import { dataGrowthUrlCodec } from './urlState.ts'

/** Computes this page's results, which are used to verify a lecture's headlines about the page. */
export async function computeDataGrowthPageResults(urlState: string): Promise<RunResultSnapshot> {
  const settings = dataGrowthUrlCodec.read(urlState)
  const factors = growthRatesInSelectedChart(settings).map(({ id, percent }) => [
    id,
    growthFactorSinceFirstYear(percent, settings.year),
  ])
  const { alone_s, together_s } = projectDataGrowth(settings, settings.year)
  return {
    times: Object.fromEntries(factors),
    alone_hours: alone_s / 3600,
    data_times: growthFactorSinceFirstYear(settings.data_percent, settings.year),
    moore_times: growthFactorSinceFirstYear(MOORES_LAW_ANNUAL_GROWTH_percent, settings.year),
    full_year: firstYearWithTooFewMachines(settings, 'toHold', 1),
    day_year: firstYearWithTooFewMachines(settings, 'toRead', 1),
    together_minutes: together_s / 60,
  }
}
