import { type Experiment, type ExperimentResult, seriesLabel } from '../../experiments/experiment.ts'
import { formatChartNumber } from '../../ui/chart/picture.ts'
import { deviation, type Published, publishedFor } from './comparison.ts'
import styles from './Figures.module.css'
import { parameterTitle } from './words.ts'

/** Lists the summary metrics of a run, next to published values if there are any. */
export function Figures({ experiment, result }: { experiment: Experiment; result: ExperimentResult }) {
  const rows = Object.entries(result.summary).map(([name, value]) => ({
    name,
    value,
    meaning: experiment.figures?.[name] ?? labelInSweep(experiment, name),
    published: publishedFor(experiment, result.parameters, name),
  }))
  const compares = rows.some(({ published }) => published.length > 0)
  return (
    <div className={styles.scroll}>
      <table className={styles.figures}>
        <caption className="visually-hidden">Results of this run</caption>
        <thead>
          <tr>
            <th scope="col">Metric</th>
            <th scope="col">Value</th>
            {compares && (
              <>
                <th scope="col">Published</th>
                <th scope="col">Difference</th>
                <th scope="col">Source</th>
              </>
            )}
          </tr>
        </thead>
        {rows.map(({ name, value, meaning, published }) => (
          <tbody key={name} data-figure={name}>
            {(published.length === 0 ? [undefined] : published).map((one, i) => (
              <tr key={one?.name ?? name}>
                {i === 0 && (
                  <>
                    <th scope="rowgroup" rowSpan={Math.max(1, published.length)}>
                      {parameterTitle(name)}
                      <small>{meaning}</small>
                    </th>
                    <td className={styles.number} rowSpan={Math.max(1, published.length)}>
                      {formatChartNumber(value)}
                    </td>
                  </>
                )}
                {compares && (
                  <>
                    <td className={styles.number}>{one && formatChartNumber(one.value)}</td>
                    <td className={styles.number}>{one && (deviation(value, one.value) ?? '–')}</td>
                    <td className={styles.source}>{one && sourceWords(one)}</td>
                  </>
                )}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </div>
  )
}

function labelInSweep({ sweeps = [] }: Experiment, figure: string): string | undefined {
  const curve = sweeps.flatMap(({ figures }) => figures).find((one) => one.figure === figure)
  return curve && seriesLabel(curve)
}

/** Names the source of a published value, and explains why this run's value may differ. */
function sourceWords({ source, differingParameters, note }: Published): string {
  if (differingParameters.length === 0) return note === undefined ? source : `${source}; ${note}`
  return `${source}; this run differs from that source in these parameters: ${differingParameters.map(parameterTitle).join(', ')}`
}
