import {
  DATA_GROWTH_FIRST_YEAR,
  DATA_GROWTH_LAST_YEAR,
  DATA_GROWTH_YEARS,
  growthFactorSinceFirstYear,
  MOORES_LAW_ANNUAL_GROWTH_percent,
  projectDataGrowth,
  SECONDS_PER_DAY,
} from '../../../../page-models/tiers/data-growth/growth.ts'
import {
  DATA_SOURCES_CHART_LAST_YEAR,
  growthRatesInSelectedChart,
} from '../../../../page-models/tiers/data-growth/growthRates.ts'
import type { DataGrowthSettings } from '../../../../page-models/tiers/data-growth/urlState.ts'
import type { ChartAxis, ChartCurve, ChartModel, CurveColor } from '../../../../ui/chart/chartModel.ts'
import { createVerticalLine } from '../../../../ui/chart/chartModel.ts'
import { formatByteSize } from '../../../../ui/page/formatQuantities.ts'
import { formatMachineCount } from '../../formatMachineCount.ts'

const YEAR_AXIS: ChartAxis = {
  label: 'Year (projected, not measured)',
  scale: 'linear',
  from: DATA_GROWTH_FIRST_YEAR,
  to: DATA_GROWTH_LAST_YEAR,
  text: String,
}

const line = (
  name: string,
  tone: CurveColor,
  mark: number,
  of: (year: number) => number,
  years = DATA_GROWTH_YEARS,
): ChartCurve => ({
  name,
  tone,
  mark,
  shape: 'line',
  points: years.map((year) => [year, of(year)]),
})

const SOURCE_CURVE_COLORS: readonly CurveColor[] = ['cat-2', 'cat-3', 'now', 'cat-5']

/** Returns the chart of slide 37: the growth of several sources of data and of Moore's law, on a linear axis. */
function dataSourcesChart(settings: DataGrowthSettings): ChartModel {
  const years = DATA_GROWTH_YEARS.filter((year) => year <= DATA_SOURCES_CHART_LAST_YEAR)
  return {
    title: 'Data sources',
    x: { ...YEAR_AXIS, to: DATA_SOURCES_CHART_LAST_YEAR },
    y: { label: `Growth factor since ${DATA_GROWTH_FIRST_YEAR}`, scale: 'linear', from: 0 },
    curves: growthRatesInSelectedChart(settings).map(({ name, percent }, i) =>
      line(name, SOURCE_CURVE_COLORS[i] ?? 'plain', i, (year) => growthFactorSinceFirstYear(percent, year), years),
    ),
  }
}

/** Returns the selected chart. A chart that covers all years has a vertical line at the selected year. */
export function buildDataGrowthChart(settings: DataGrowthSettings): ChartModel {
  if (settings.show === 'science') return dataSourcesChart(settings)
  const { title, y, curves } = selectedCurves(settings)
  const { year } = settings
  return { title, x: YEAR_AXIS, y, curves: [...curves, createVerticalLine(String(year), year, 1)] }
}

function selectedCurves(settings: DataGrowthSettings): Omit<ChartModel, 'x'> {
  const { show, machines } = settings
  const at = (year: number) => projectDataGrowth(settings, year)
  const cluster = (of: (year: number) => number) =>
    machines > 1 ? [line(formatMachineCount(machines), 'cat-3', 2, of)] : []
  if (show === 'growth')
    return {
      title: 'Growth',
      y: { label: `Growth factor since ${DATA_GROWTH_FIRST_YEAR} (log scale)`, scale: 'log10' },
      curves: [
        line('data', 'now', 0, (year) => growthFactorSinceFirstYear(settings.data_percent, year)),
        line('Moore’s law', 'cat-5', 3, (year) => growthFactorSinceFirstYear(MOORES_LAW_ANNUAL_GROWTH_percent, year)),
        line('disk read speed', 'cat-2', 1, (year) => growthFactorSinceFirstYear(settings.rate_percent, year)),
      ],
    }
  if (show === 'size')
    return {
      title: 'Data size',
      y: { label: 'Data size and disk capacity (log scale)', scale: 'log10', text: formatByteSize },
      curves: [
        line('data', 'now', 0, (year) => at(year).data_bytes),
        line('1 machine', 'cat-2', 1, (year) => at(year).disk_bytes),
        ...cluster((year) => at(year).disk_bytes * machines),
      ],
    }
  return {
    title: 'Scan time',
    y: { label: 'Hours to read all the data (log scale)', scale: 'log10' },
    curves: [
      line('1 machine', 'cat-2', 1, (year) => at(year).alone_s / 3600),
      ...cluster((year) => at(year).together_s / 3600),
      line('one day', 'reference', 0, () => SECONDS_PER_DAY / 3600, [DATA_GROWTH_FIRST_YEAR, DATA_GROWTH_LAST_YEAR]),
    ],
  }
}
