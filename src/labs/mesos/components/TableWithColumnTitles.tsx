import type { ComponentProps } from 'react'

type TableWithColumnTitlesProps = ComponentProps<'table'> & { titles: readonly (string | false)[] }

/** A table with one header row. `children` are the rows of its body. A title that is `false` gets no column. */
export function TableWithColumnTitles({ titles, children, ...attributes }: TableWithColumnTitlesProps) {
  return (
    <table {...attributes}>
      <thead>
        <tr>
          {titles.filter(Boolean).map((title) => (
            <th key={String(title)} scope="col">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  )
}
