import { TwinTable } from '../TwinTable.tsx'
import styles from './ChartFigure.module.css'
import { isUpright, numberText, type Picture, valueText } from './picture.ts'
import { readingsOf } from './probe.ts'

/** More rows would slow down the page, and nobody would read them. */
const MOST_ROWS = 300

/** A chart's data as a table, with a row for each x value and a column for each curve. */
export function ChartTable({ chart }: { chart: Picture }) {
  const readings = readingsOf(chart)
  const curves = chart.curves.filter((curve) => !isUpright(curve))
  const uprights = chart.curves.filter(isUpright)
  const left = readings.length - MOST_ROWS
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <section className={styles.rows} tabIndex={0} aria-label={`${chart.title} (table view)`}>
      <TwinTable caption={chart.y.label} titles={[chart.x.label, ...curves.map(({ name }) => name)]}>
        {readings.slice(0, MOST_ROWS).map(({ x, values }) => (
          <tr key={x}>
            <th scope="row">{valueText(chart.x, x)}</th>
            {curves.map(({ name }) => {
              const value = values.find((one) => one.name === name)
              return <td key={name}>{value === undefined ? '' : valueText(chart.y, value.y)}</td>
            })}
          </tr>
        ))}
      </TwinTable>
      {left > 0 && <p>{numberText(left)} more rows are in the CSV file.</p>}
      {uprights.map(({ name, points }) => (
        <p key={name}>
          {name}: {chart.x.label} {valueText(chart.x, points[0]?.[0] ?? Number.NaN)}
        </p>
      ))}
    </section>
  )
}
