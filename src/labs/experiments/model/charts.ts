import { namesOfItems } from '../../../engine/text/collections.ts'
import {
  type Experiment,
  type ExperimentChartSpec,
  type ExperimentSeries,
  type ParameterSweep,
  type ReferenceSeries,
  seriesLabel,
} from '../../../experiments/experiment.ts'
import { buildSweepSeries } from '../../../experiments/sweeps.ts'
import type { CurveColor } from '../../../ui/chart/chartModel.ts'
import { type ChartCurve, type ChartModel, CURVE_COLORS } from '../../../ui/chart/chartModel.ts'
import type { ExperimentRunEntry } from './experimentRunsStore.ts'
import { findSweepByIndex } from './experimentRunsStore.ts'

/** At most this many earlier runs are drawn behind the current run. */
export const MAX_COMPARED_RUNS = 4

/** Builds the charts for a run or sweep, with the compared runs drawn behind it. */
export function buildExperimentCharts(
  experiment: Experiment,
  shown: ExperimentRunEntry,
  compared: readonly ExperimentRunEntry[],
): readonly ChartModel[] {
  const sweep = findSweepByIndex(experiment, shown.sweep)
  const specs = sweep
    ? [chartSpecOfSweep(sweep, shown)]
    : experiment.charts.map((chart) => chartSpecOfRun(chart, shown))
  return specs.map((spec) => assembleChart(spec, shown, compared))
}

/** The axes and published curves of a chart, with a function that selects the chart's curves from any run. */
interface ChartSpec extends Omit<ChartModel, 'curves'> {
  readonly shape: ChartCurve['shape']
  readonly references: readonly ReferenceSeries[]
  seriesOf(entry: ExperimentRunEntry): readonly ExperimentSeries[]
}

function chartSpecOfRun(chart: ExperimentChartSpec, shown: ExperimentRunEntry): ChartSpec {
  const isInChart = ({ name }: ExperimentSeries) => chart.shows.includes(name)
  return {
    ...chart,
    shape: chart.kind === 'bars' ? 'bars' : 'line',
    references: shown.results[0]?.reference?.filter(isInChart) ?? [],
    seriesOf: ({ results }) => results[0]?.series?.filter(isInChart) ?? [],
  }
}

function chartSpecOfSweep(sweep: ParameterSweep, shown: ExperimentRunEntry): ChartSpec {
  const xs = sweep.values.map(Number)
  // Fix the range of the axis, so that it does not change while points are added.
  const x = { ...sweep.x, from: sweep.x.from ?? Math.min(...xs), to: sweep.x.to ?? Math.max(...xs) }
  const seriesOf = ({ results }: ExperimentRunEntry) =>
    buildSweepSeries(sweep, results).map((curve) => ({
      ...curve,
      points: curve.points.filter(([, y]) => !(sweep.cutOff && y >= sweep.cutOff.at)),
    }))
  return { ...sweep, x, shape: 'line', references: [...sweep.reference, ...cutOffLine(sweep, shown)], seriesOf }
}

/**
 * Some sweeps stop measuring at a limit, and the chart omits points that reach it. Returns a horizontal line at that
 * limit, with a caption that lists the omitted points.
 */
function cutOffLine(sweep: ParameterSweep, { results }: ExperimentRunEntry): ReferenceSeries[] {
  if (sweep.cutOff === undefined) return []
  const { at, means } = sweep.cutOff
  const beyond = buildSweepSeries(sweep, results).flatMap((curve) => {
    const xs = curve.points.filter(([, y]) => y >= at).map(([x]) => x)
    return xs.length > 0 ? `the ${seriesLabel(curve)} at ${xs.join(', ')}` : []
  })
  if (beyond.length === 0) return []
  return [
    {
      name: 'cut-off',
      points: [0, -1].map((end) => [Number(sweep.values.at(end)), at]),
      source: `${means}. Measuring stops at this limit, so these points are not shown: ${beyond.join('; ')}`,
    },
  ]
}

function assembleChart(
  { title, x, y, shape, references, seriesOf }: ChartSpec,
  shown: ExperimentRunEntry,
  compared: readonly ExperimentRunEntry[],
): ChartModel {
  const curvesOf = (entry: ExperimentRunEntry) =>
    seriesOf(entry).map((series, mark): ChartCurve => {
      const tone = CURVE_COLORS[mark % CURVE_COLORS.length] as CurveColor
      return { name: seriesLabel(series), points: series.points, shape, tone, mark }
    })
  const measured = curvesOf(shown)
  const names = new Set(namesOfItems(measured))
  const published = references.map((series, mark): ChartCurve => {
    const { points, source } = series
    const label = seriesLabel(series)
    // A published curve often has the same name as the measured curve. In that case, append its source to the name,
    // so that the legend can tell them apart.
    const name = uniqueName(names.has(label) ? `${label}, ${shortSource(source)}` : label, names)
    return { name, points, source, shape: 'line', tone: 'reference', mark }
  })
  const earlier = compared.flatMap((entry) =>
    curvesOf(entry).map((curve, _, curves): ChartCurve => {
      const run = formatExperimentRunTitle(entry)
      const name = uniqueName(curves.length === 1 ? run : `${curve.name}, ${run}`, names)
      return { ...curve, name, shape: 'line', pale: true }
    }),
  )
  return { title, x, y, curves: [...measured, ...published, ...earlier] }
}

/** Returns a title such as `Run 3` or `Sweep 3`. */
export function formatExperimentRunTitle({ number, sweep }: ExperimentRunEntry): string {
  return `${sweep === undefined ? 'Run' : 'Sweep'} ${number}`
}

/** Returns a source without its figure or table, such as `Stoica et al. 2003`. */
function shortSource(source: string): string {
  return /^[^,:;]*/.exec(source)?.[0] ?? source
}

/** Returns a name that no other curve has, and adds it to `taken`. */
function uniqueName(name: string, taken: Set<string>): string {
  let result = name
  for (let i = 2; taken.has(result); i++) result = `${name} (${i})`
  taken.add(result)
  return result
}
