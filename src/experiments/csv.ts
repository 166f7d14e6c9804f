import { formatCsv } from '../engine/text/csv.ts'
import type { ExperimentResult, ParameterSweep, ParameterValues, ReferenceSeries } from './experiment.ts'

/** One row of an exported CSV file. It holds a single measurement: one summary metric, or one point of a curve. */
interface Row {
  /** The parameter values. Undefined for published data, to which they do not apply. */
  readonly values: ParameterValues | undefined
  readonly kind: 'figure' | 'series' | 'reference'
  readonly name: string
  readonly source?: string
  readonly x?: number
  readonly y: number
}

/** Formats the metrics, series and references of one run as CSV (RFC 4180), with one row per point. */
export function formatExperimentCsv(result: ExperimentResult): string {
  const values = result.parameters
  return formatTable(result.name, Object.keys(values), [
    ...Object.entries(result.summary).map(([name, y]): Row => ({ values, kind: 'figure', name, y })),
    ...result.series.flatMap(({ name, points }) =>
      points.map(([x, y]): Row => ({ values, kind: 'series', name, x, y })),
    ),
    ...referenceRows(result.reference, values),
  ])
}

/** Formats the points of a sweep as CSV, together with the published data for the same parameter. */
export function formatSweepCsv(sweep: ParameterSweep, results: readonly ExperimentResult[]): string {
  const [first] = results
  if (first === undefined) return ''
  const measured = sweep.figures.flatMap(({ figure, name }) =>
    results.flatMap(({ parameters: values, summary }): Row[] => {
      const y = summary[figure]
      return y === undefined ? [] : [{ values, kind: 'series', name, x: Number(values[sweep.parameter]), y }]
    }),
  )
  return formatTable(first.name, Object.keys(first.parameters), [...measured, ...referenceRows(sweep.reference)])
}

const referenceRows = (references: readonly ReferenceSeries[], values?: ParameterValues): Row[] =>
  references.flatMap(({ name, source, points }) =>
    points.map(([x, y]) => ({ values, kind: 'reference', name, source, x, y })),
  )

function formatTable(experiment: string, parameters: readonly string[], rows: readonly Row[]): string {
  const head = ['experiment', ...parameters, 'kind', 'name', 'source', 'x', 'y']
  const lines = rows.map(({ values, kind, name, source, x, y }) => [
    experiment,
    ...parameters.map((parameter) => values?.[parameter]),
    kind,
    name,
    source,
    finiteOrEmpty(x),
    finiteOrEmpty(y),
  ])
  return formatCsv([head, ...lines])
}

const finiteOrEmpty = (value: number | undefined) => (Number.isFinite(value) ? value : undefined)
