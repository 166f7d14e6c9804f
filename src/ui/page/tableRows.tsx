import type { ComponentProps, ReactNode } from 'react'

/** The head of a table, with one column header for each title. Titles that are `false` or undefined are left out. */
export function ColumnHeaderRow({ titles, className }: { titles: readonly ReactNode[]; className?: string }) {
  return (
    <thead className={className}>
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

type TableWithColumnTitlesProps = ComponentProps<'table'> & { titles: readonly ReactNode[] }

/** A table with one header row. `children` are the rows of its body. */
export function TableWithColumnTitles({ titles, children, ...attributes }: TableWithColumnTitlesProps) {
  return (
    <table {...attributes}>
      <ColumnHeaderRow titles={titles} />
      <tbody>{children}</tbody>
    </table>
  )
}
