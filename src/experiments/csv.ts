import type { ExperimentResult, ParameterSweep, ParameterValue, ParameterValues } from './experiment.ts'
import { buildSweepSeries } from './sweeps.ts'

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
    ...result.reference.flatMap(({ name, source, points }) =>
      points.map(([x, y]): Row => ({ values, kind: 'reference', name, source, x, y })),
    ),
  ])
}

/** Formats the points of a sweep as CSV, together with the published data for the same parameter. */
export function formatSweepCsv(sweep: ParameterSweep, results: readonly ExperimentResult[]): string {
  const [first] = results
  if (first === undefined) return ''
  const measured = buildSweepSeries(sweep, results).flatMap(({ name }, curve) =>
    results.flatMap(({ parameters: values, summary }): Row[] => {
      const y = summary[sweep.figures[curve]?.figure ?? '']
      return y === undefined ? [] : [{ values, kind: 'series', name, x: Number(values[sweep.parameter]), y }]
    }),
  )
  const published = sweep.reference.flatMap(({ name, source, points }) =>
    points.map(([x, y]): Row => ({ values: undefined, kind: 'reference', name, source, x, y })),
  )
  return formatTable(first.name, Object.keys(first.parameters), [...measured, ...published])
}

function formatTable(experiment: string, parameters: readonly string[], rows: readonly Row[]): string {
  const head = ['experiment', ...parameters, 'kind', 'name', 'source', 'x', 'y']
  const lines = rows.map(({ values, kind, name, source, x, y }) => [
    experiment,
    ...parameters.map((parameter) => values?.[parameter]),
    kind,
    name,
    source,
    x,
    y,
  ])
  return [head, ...lines].map((cells) => `${cells.map(formatCell).join(',')}\r\n`).join('')
}

/** Strings are quoted and numbers are not. A missing or non-finite value gives an empty cell. */
function formatCell(value: ParameterValue | undefined): string {
  if (value === undefined) return ''
  if (typeof value === 'string') return `"${value.replaceAll('"', '""')}"`
  return typeof value === 'number' && !Number.isFinite(value) ? '' : String(value)
}
