import type { ReactNode } from 'react'
import styles from './TableView.module.css'

/** A scrollable container for the tables that replace a figure in the table view. */
export function TableView({ className = '', children }: { className?: string | undefined; children: ReactNode }) {
  return <div className={`${styles.scroll} ${className}`}>{children}</div>
}

/** One table of a table view. `children` are its rows. */
export function DataTable({
  caption,
  titles,
  children,
  ...data
}: {
  caption: ReactNode
  /** The column headers. The first column holds the row headers. */
  titles: readonly string[]
  children: ReactNode
  'data-ring-table'?: true
}) {
  return (
    <table className={styles.table} {...data}>
      <caption>{caption}</caption>
      <thead>
        <tr>
          {titles.map((title, column) => (
            <th key={column} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  )
}

/** A table of plain strings and numbers. Renders nothing if there are no rows. */
export function PlainDataTable({
  rows,
  ...head
}: {
  caption: string
  titles: readonly string[]
  rows: readonly (readonly (string | number)[])[]
}) {
  return (
    rows.length > 0 && (
      <DataTable {...head}>
        {rows.map(([first, ...cells], row) => (
          <tr key={row}>
            <th scope="row">{first}</th>
            {cells.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </DataTable>
    )
  )
}
