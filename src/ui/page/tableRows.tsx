import type { ReactNode } from 'react'

/** The head of a table, with one column header for each title. Titles that are `false` or undefined are left out. */
export function ColumnHeaderRow({ titles }: { titles: readonly ReactNode[] }) {
  return (
    <thead>
      <tr>
        {titles.filter(Boolean).map((title, column) => (
          <th key={column} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
  )
}

/** A table row whose first cell is the row's header. */
export function RowWithHeader({ cells: [header, ...values] }: { cells: readonly ReactNode[] }) {
  return (
    <tr>
      <th scope="row">{header}</th>
      {values.map((value, column) => (
        <td key={column}>{value}</td>
      ))}
    </tr>
  )
}
