import type { ReactNode } from 'react'
import styles from './TwinTable.module.css'

/** The tables that say what a figure shows, in the figure's place. */
export function TwinTables({ className = '', children }: { className?: string | undefined; children: ReactNode }) {
  return <div className={`${styles.scroll} ${className}`}>{children}</div>
}

/** One of them. `children` are its rows. */
export function TwinTable({
  caption,
  titles,
  children,
  ...data
}: {
  caption: ReactNode
  /** The heads of the columns; the first column is that of row heads. */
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

/** One of plain words and numbers; without rows, nothing. */
export function PlainTable({
  rows,
  ...head
}: {
  caption: string
  titles: readonly string[]
  rows: readonly (readonly (string | number)[])[]
}) {
  return (
    rows.length > 0 && (
      <TwinTable {...head}>
        {rows.map(([first, ...cells], row) => (
          <tr key={row}>
            <th scope="row">{first}</th>
            {cells.map((cell, column) => (
              <td key={column}>{cell}</td>
            ))}
          </tr>
        ))}
      </TwinTable>
    )
  )
}
