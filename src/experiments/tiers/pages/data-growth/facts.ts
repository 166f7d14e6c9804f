import type { RunResultSnapshot } from '../../../../engine/run/runFacts.ts'
import { firstYearWithTooFewMachines, growthFactorUpToYear, MOORES_LAW_percent, projectDataGrowth } from './growth.ts'
import { dataGrowthUrlCodec } from './urlState.ts'

/** Returns the results that a lecture's headlines about this page are checked against. */
export async function dataGrowthFacts(urlState: string): Promise<RunResultSnapshot> {
  const settings = dataGrowthUrlCodec.read(urlState)
  return {
    data_times: growthFactorUpToYear(settings.data_percent, settings.year),
    moore_times: growthFactorUpToYear(MOORES_LAW_percent, settings.year),
    full_year: firstYearWithTooFewMachines(settings, 'toHold', 1),
    day_year: firstYearWithTooFewMachines(settings, 'toRead', 1),
    together_minutes: projectDataGrowth(settings, settings.year).together_s / 60,
  }
}
