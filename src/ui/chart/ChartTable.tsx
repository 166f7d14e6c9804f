import { findByName, namesOfItems } from '../../engine/text/collections.ts'
import { formatChartNumber } from '../formatChartNumber.ts'
import { DataTable } from '../stage/TableView.tsx'
import styles from './ChartPanel.module.css'
import { type ChartModel, formatAxisValue, isVerticalLine } from './chartModel.ts'
import { getChartValuesByX } from './readings.ts'

/** More rows would slow down the page, and nobody would read them. */
const MAX_ROWS = 300

/** A chart's data as a table, with a row for each x value and a column for each curve. */
export function ChartTable({ chart }: { chart: ChartModel }) {
  const readings = getChartValuesByX(chart)
  const curves = chart.curves.filter((curve) => !isVerticalLine(curve))
  const verticalLines = chart.curves.filter(isVerticalLine)
  const omittedRows = readings.length - MAX_ROWS
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll this region
    <section className={styles.rows} tabIndex={0} aria-label={`${chart.title} (table view)`}>
      <DataTable
        caption={chart.y.label}
        titles={[chart.x.label, ...namesOfItems(curves)]}
        rows={readings.slice(0, MAX_ROWS).map(({ x, values }) => [
          formatAxisValue(chart.x, x),
          ...curves.map(({ name }) => {
            const value = findByName(values, name)
            return value && formatAxisValue(chart.y, value.y)
          }),
        ])}
      />
      {omittedRows > 0 && <p>{formatChartNumber(omittedRows)} more rows are in the CSV file.</p>}
      {verticalLines.map(({ name, points }) => (
        <p key={name}>
          {name}: {chart.x.label} {formatAxisValue(chart.x, points[0]?.[0] ?? Number.NaN)}
        </p>
      ))}
    </section>
  )
}
