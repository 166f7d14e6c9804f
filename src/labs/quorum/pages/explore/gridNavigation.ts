import type { KeyboardEvent } from 'react'
import { getOwnPropertyValue } from '../../../../protocols/collections.ts'
import { clamp } from '../../../../scene/graphics/geometry.ts'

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
  const to = getOwnPropertyValue(moves, key)
  return to && { row: clamp(to.row, 0, rows - 1), column: clamp(to.column, 0, columns - 1) }
}

/**
 * Returns a key handler that moves the selection from the cell `at`. The handler stops these key presses from reaching
 * the player, which would use them to step through the run.
 */
export const createGridKeyHandler =
  (at: GridCellPosition, rows: number, columns: number, onMove: (to: GridCellPosition) => void) =>
  (event: KeyboardEvent): void => {
    const to = gridCellAfterKeyPress(event, at, rows, columns)
    if (to === undefined || event.altKey || event.metaKey) return
    event.preventDefault()
    event.stopPropagation()
    onMove(to)
  }
