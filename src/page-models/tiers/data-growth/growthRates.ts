import { MOORES_LAW_ANNUAL_GROWTH_percent } from './growth.ts'
import { type DataGrowthSettings, dataGrowthUrlCodec } from './urlState.ts'

/** The last year of the chart on slide 37. */
export const DATA_SOURCES_CHART_LAST_YEAR = 2015

/** The constant yearly growth from which one curve of a chart is computed. */
export interface AnnualGrowthRate {
  readonly id: 'sequencers' | 'accelerators' | 'data' | 'moore' | 'capacity' | 'speed'
  readonly name: string
  readonly percent: number
  /** The publication that the rate comes from. A rate without a source is an assumption. */
  readonly source?: string
}

const DISK_SOURCE = 'T. White, disks of 1990 and 2010'

/** Returns the rates that the selected chart uses. A rate that the user has changed loses its source. */
export function growthRatesInSelectedChart(settings: DataGrowthSettings): readonly AnnualGrowthRate[] {
  const adjustable = (field: 'data_percent' | 'disk_percent' | 'rate_percent', source: string) => ({
    percent: settings[field],
    ...(settings[field] === dataGrowthUrlCodec.defaults[field] && { source }),
  })
  const data: AnnualGrowthRate = {
    id: 'data',
    name: 'All data',
    ...adjustable('data_percent', 'IDC forecast for 2006 to 2011'),
  }
  const moore: AnnualGrowthRate = {
    id: 'moore',
    name: 'Moore’s law',
    percent: MOORES_LAW_ANNUAL_GROWTH_percent,
    source: 'G. Moore, 1975',
  }
  const speed: AnnualGrowthRate = { id: 'speed', name: 'Disk read speed', ...adjustable('rate_percent', DISK_SOURCE) }
  switch (settings.show) {
    case 'science':
      // The slide names these two curves, but gives neither their values nor a source.
      return [
        { id: 'sequencers', name: 'DNA sequencers', percent: 100 },
        { id: 'accelerators', name: 'Particle accelerators', percent: 80 },
        data,
        moore,
      ]
    case 'growth':
      return [data, moore, speed]
    case 'size':
      return [data, { id: 'capacity', name: 'Disk capacity', ...adjustable('disk_percent', DISK_SOURCE) }]
    case 'pass':
      return [data, speed]
  }
}
