import {
  type Experiment,
  type ExperimentChartSpec,
  type ExperimentSeries,
  type ParameterSweep,
  type ReferenceSeries,
  seriesLabel,
} from '../../../experiments/experiment.ts'
import { buildSweepSeries } from '../../../experiments/sweeps.ts'
import { type ChartCurve, type ChartModel, CURVE_COLORS } from '../../../ui/chart/chartModel.ts'
import type { ExperimentRunEntry } from './experimentRunsStore.ts'

/** At most this many earlier runs are drawn behind the current run. */
export const MAX_COMPARED_RUNS = 4

/** Builds the charts for a run or sweep, with the compared runs drawn behind it. */
export function buildExperimentCharts(
  experiment: Experiment,
  shown: ExperimentRunEntry,
  compared: readonly ExperimentRunEntry[],
): readonly ChartModel[] {
  if (shown.sweep !== undefined) {
    const sweep = experiment.sweeps?.[shown.sweep]
    return sweep === undefined ? [] : [chartOfSweep(sweep, shown, compared)]
  }
  return experiment.charts.map((chart) => chartOfRun(chart, shown, compared))
}

function chartOfRun(
  chart: ExperimentChartSpec,
  shown: ExperimentRunEntry,
  compared: readonly ExperimentRunEntry[],
): ChartModel {
  const of = <S extends ExperimentSeries>(all: readonly S[] = []) =>
    all.filter(({ name }) => chart.shows.includes(name))
  const series = of(shown.results[0]?.series)
  const references = of(shown.results[0]?.reference)
  const earlier = compared.map((entry) => ({ entry, series: of(entry.results[0]?.series) }))
  const shape = chart.kind === 'bars' ? 'bars' : 'line'
  return assembleChart(chart, series, references, earlier, shape)
}

function chartOfSweep(
  sweep: ParameterSweep,
  shown: ExperimentRunEntry,
  compared: readonly ExperimentRunEntry[],
): ChartModel {
  const xs = sweep.values.map(Number)
  // Fix the range of the axis, so that it does not change while points are added.
  const x = { ...sweep.x, from: sweep.x.from ?? Math.min(...xs), to: sweep.x.to ?? Math.max(...xs) }
  const measured = ({ results }: ExperimentRunEntry) =>
    buildSweepSeries(sweep, results).map((curve) => ({
      ...curve,
      points: curve.points.filter(([, y]) => !(sweep.cutOff && y >= sweep.cutOff.at)),
    }))
  const earlier = compared.map((entry) => ({ entry, series: measured(entry) }))
  const references = [...sweep.reference, ...cutOffLine(sweep, shown)]
  return assembleChart({ ...sweep, x }, measured(shown), references, earlier, 'line')
}

/**
 * Returns a horizontal line at the measurement limit, if any metric reached it. Its caption lists the omitted points.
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
  { title, x, y }: Pick<ChartModel, 'title' | 'x' | 'y'>,
  series: readonly ExperimentSeries[],
  references: readonly ReferenceSeries[],
  earlier: readonly { readonly entry: ExperimentRunEntry; readonly series: readonly ExperimentSeries[] }[],
  shape: ChartCurve['shape'],
): ChartModel {
  const toneOf = (i: number) => CURVE_COLORS[i % CURVE_COLORS.length] as ChartCurve['tone']
  const measured = series
    .map(labeled)
    .map(({ name, points }, i): ChartCurve => ({ name, points, shape, tone: toneOf(i), mark: i }))
  const names = new Set(measured.map(({ name }) => name))
  const published = references.map(labeled).map(
    ({ name, points, source }, i): ChartCurve => ({
      // A published curve often has the same name as the measured curve. In that case, append its source to the name,
      // so that the legend can tell them apart.
      name: uniqueName(names.has(name) ? `${name}, ${shortSource(source)}` : name, names),
      points,
      source,
      shape: 'line',
      tone: 'reference',
      mark: i,
    }),
  )
  const before = earlier.flatMap(({ entry, series: old }) =>
    old.map(labeled).map(({ name, points }, i): ChartCurve => {
      const run = formatExperimentRunTitle(entry)
      const label = old.length === 1 ? run : `${name}, ${run}`
      return { name: uniqueName(label, names), points, shape: 'line', tone: toneOf(i), mark: i, pale: true }
    }),
  )
  return { title, x, y, curves: [...measured, ...published, ...before] }
}

/** Returns a copy of the series with its label as its name, because the chart's legend shows the `name` field. */
function labeled<S extends ExperimentSeries>(series: S): S {
  return { ...series, name: seriesLabel(series) }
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
