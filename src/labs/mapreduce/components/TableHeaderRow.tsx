/** The header row of an HTML table. */
export function TableHeaderRow({ titles, className }: { titles: readonly string[]; className?: string }) {
  return (
    <thead className={className}>
      <tr>
        {titles.map((title) => (
          <th key={title} scope="col">
            {title}
          </th>
        ))}
      </tr>
    </thead>
  )
}
