import { type Experiment, type ExperimentResult, seriesLabel } from '../../../experiments/experiment.ts'
import { formatChartNumber } from '../../../ui/formatChartNumber.ts'
import { Table } from '../../../ui/table/Table.tsx'
import { findPublishedValues, formatRelativeDeviation, type PublishedMetricValue } from '../model/publishedValues.ts'
import { formatParameterName } from '../model/text.ts'
import styles from './ExperimentMetricsTable.module.css'

/** Lists the summary metrics of a run, next to published values if there are any. */
export function ExperimentMetricsTable({ experiment, result }: { experiment: Experiment; result: ExperimentResult }) {
  const rows = Object.entries(result.summary).map(([name, value]) => ({
    name,
    value,
    meaning: experiment.figures?.[name] ?? labelInSweep(experiment, name),
    published: findPublishedValues(experiment, result.parameters, name),
  }))
  const hasPublished = rows.some(({ published }) => published.length > 0)
  return (
    <div className={styles.scroll}>
      <Table
        className={styles.figures}
        caption="Results of this run"
        visuallyHidden="caption"
        titles={['Metric', 'Value', ...(hasPublished ? ['Published', 'Difference', 'Source'] : [])]}
        sections={rows.map(({ name, value, meaning, published }) => (
          <tbody key={name} data-figure={name}>
            {(published.length === 0 ? [undefined] : published).map((comparison, i, comparisons) => (
              <tr key={comparison?.name ?? name}>
                {i === 0 && (
                  <>
                    <th scope="rowgroup" rowSpan={comparisons.length}>
                      {formatParameterName(name)}
                      <small>{meaning}</small>
                    </th>
                    <td className={styles.number} rowSpan={comparisons.length}>
                      {formatChartNumber(value)}
                    </td>
                  </>
                )}
                {hasPublished && (
                  <>
                    <td className={styles.number}>{comparison && formatChartNumber(comparison.value)}</td>
                    <td className={styles.number}>
                      {comparison && (formatRelativeDeviation(value, comparison.value) ?? '–')}
                    </td>
                    <td className={styles.source}>{comparison && formatSource(comparison)}</td>
                  </>
                )}
              </tr>
            ))}
          </tbody>
        ))}
      />
    </div>
  )
}

function labelInSweep({ sweeps = [] }: Experiment, figure: string): string | undefined {
  const curve = sweeps.flatMap(({ figures }) => figures).find((metric) => metric.figure === figure)
  return curve && seriesLabel(curve)
}

/** Names the source of a published value, and explains why this run's value may differ. */
function formatSource({ source, differingParameters, note }: PublishedMetricValue): string {
  if (differingParameters.length === 0) return note === undefined ? source : `${source}; ${note}`
  return `${source}; this run differs from that source in these parameters: ${differingParameters.map(formatParameterName).join(', ')}`
}
