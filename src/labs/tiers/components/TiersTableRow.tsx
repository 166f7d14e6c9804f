/** A table row whose first cell is the row header. */
export function TiersTableRow({ cells: [head, ...cells] }: { cells: readonly (string | number)[] }) {
  return (
    <tr>
      <th scope="row">{head}</th>
      {cells.map((cell, column) => (
        <td key={column}>{cell}</td>
      ))}
    </tr>
  )
}
