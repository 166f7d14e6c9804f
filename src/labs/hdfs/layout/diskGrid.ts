import { greatest } from 'd3-array'
import { inclusiveIntegerRange } from '../../../engine/text/collections.ts'
import { columnOfRect, rowOfRect } from '../../../scene/graphics/evenDivision.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'

/** The slots of a disk. The size is that of one slot. */
interface DiskGrid extends Size {
  readonly columns: number
  readonly rows: number
  readonly gap: number
}

/** A grid is chosen so that its slots come closest to a box for the label "blk_1". */
export const BLOCK_LABEL_SIZE = { width: 35, height: 18 } as const
/** Digits have no descenders, so they fit into a block that is lower than their font size. */
export const MIN_HEIGHT_FOR_BLOCK_NUMBER = 12
const MAX_BLOCK_HEIGHT = 66
const MAX_COLUMNS = 24

/** Returns the width of the narrowest slot that shows a text. */
export const measureSlotWidth = (text: string): number => estimateTextWidth(text, 13) + 3

function createGrid(area: PixelRect, columns: number, rows: number): DiskGrid {
  const gap = Math.min(5, area.height / rows / 7, area.width / columns / 12)
  const { width, height } = rowOfRect(columnOfRect(area, columns, gap, 0), rows, gap, 0)
  return { columns, rows, gap, width, height: Math.min(height, MAX_BLOCK_HEIGHT) }
}

const isLegible = ({ width, height }: DiskGrid, minWidth: number): boolean =>
  width >= minWidth && height >= MIN_HEIGHT_FOR_BLOCK_NUMBER

/**
 * Returns the best grid with at least `slotCount` slots, or undefined if its slots would be too small for a number.
 *
 * @param prefersSquares whether a full grid of square blocks wins among the grids that fit a label.
 */
export function chooseDiskGrid(
  area: PixelRect,
  slotCount: number,
  minWidth: number,
  prefersSquares: boolean,
): DiskGrid | undefined {
  const grids = inclusiveIntegerRange(1, Math.min(slotCount, MAX_COLUMNS))
    .map((columns) => createGrid(area, columns, Math.ceil(slotCount / columns)))
    .filter((grid) => isLegible(grid, minWidth))
  return greatest(grids, ({ columns, rows, width, height }) => {
    const evenness = prefersSquares ? Math.min(width / height, height / width) - (columns * rows) / slotCount : 0
    return Math.min(1, width / BLOCK_LABEL_SIZE.width, height / BLOCK_LABEL_SIZE.height) + evenness / 100
  })
}

/** Returns the legible grid with the most slots, or undefined if it has no space for a block beside a count. */
export function createDensestDiskGrid(area: PixelRect, minWidth: number): DiskGrid | undefined {
  const maxRows = Math.max(1, Math.floor(area.height / MIN_HEIGHT_FOR_BLOCK_NUMBER))
  const grids = inclusiveIntegerRange(1, MAX_COLUMNS)
    .flatMap((columns) => inclusiveIntegerRange(1, maxRows).map((rows) => createGrid(area, columns, rows)))
    .filter((grid) => grid.columns * grid.rows > 1 && isLegible(grid, minWidth))
  return greatest(grids, ({ columns, rows }) => columns * rows)
}
