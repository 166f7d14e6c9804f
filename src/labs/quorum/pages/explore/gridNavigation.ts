export interface GridCellPosition {
  readonly row: number
  readonly column: number
}

/**
 * Returns the cell that gets the focus when the user presses a key, such as an arrow key, in a grid. Returns undefined
 * if the key does not move the focus.
 */
export function gridCellAfterKeyPress(
  { key, ctrlKey }: Pick<KeyboardEvent, 'key' | 'ctrlKey'>,
  { row, column }: GridCellPosition,
  rows: number,
  columns: number,
): GridCellPosition | undefined {
  const moves: Readonly<Record<string, GridCellPosition>> = {
    ArrowRight: { row, column: column + 1 },
    ArrowLeft: { row, column: column - 1 },
    ArrowDown: { row: row + 1, column },
    ArrowUp: { row: row - 1, column },
    Home: { row: ctrlKey ? 0 : row, column: 0 },
    End: { row: ctrlKey ? rows - 1 : row, column: columns - 1 },
    PageUp: { row: 0, column },
    PageDown: { row: rows - 1, column },
  }
  const to = Object.hasOwn(moves, key) ? moves[key] : undefined
  return to && { row: clampIndex(to.row, rows), column: clampIndex(to.column, columns) }
}

const clampIndex = (value: number, count: number) => Math.max(0, Math.min(count - 1, value))
