import type { Step } from '../../../engine/record/step.ts'
import { inclusiveIntegerRange, maxOverItems } from '../../../engine/text/collections.ts'
import type { MapReduceState, MapReduceWorkerState } from '../../../protocols/mapreduce/state.ts'
import type { Size } from '../../../scene/graphics/figureSpace.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'

/**
 * The largest number of tasks and blocks on any one machine during the run. Cells reserve space for them from the
 * start, so that nothing moves.
 */
interface MaxTasksAndBlocksPerMachine {
  readonly tasks: number
  readonly blocks: number
}

export function findMaxTasksAndBlocksPerMachine(steps: readonly Step[]): MaxTasksAndBlocksPerMachine {
  const workers = steps
    .map(({ after }) => after as MapReduceState | undefined)
    .filter((state) => state?.role === 'worker')
  const maxCount = (itemsOf: (worker: MapReduceWorkerState) => object) =>
    maxOverItems(workers, (worker) => Object.keys(itemsOf(worker)).length, 2)
  return { tasks: maxCount(({ maps, reduces }) => ({ ...maps, ...reduces })), blocks: maxCount(({ blocks }) => blocks) }
}

const GAP = 2
const MIN_LABEL_SIZE = 13

/**
 * Lays out `count` tiles in a cell, from the bottom up. It chooses the grid that best fits labels with the given aspect
 * ratio. If no grid has space for the labels, every tile gets the cell itself.
 */
export function layOutCellTiles(cell: PixelRect, count: number, aspect: number): PixelRect[] {
  const grids = inclusiveIntegerRange(1, count).map((across) => ({
    across,
    width: (cell.width + GAP) / across - GAP,
    height: Math.min(36, (cell.height + GAP) / Math.ceil(count / across) - GAP),
  }))
  const sizeOf = ({ width, height }: Size) => Math.min(width / aspect, height)
  const { across, width, height } = grids.reduce((best, one) => (sizeOf(one) >= sizeOf(best) ? one : best))
  if (width < MIN_LABEL_SIZE * aspect || height < MIN_LABEL_SIZE) return grids.map(() => cell)
  return grids.map((_, i) => ({
    x: cell.x + (i % across) * (width + GAP),
    y: cell.y + cell.height - height - Math.floor(i / across) * (height + GAP),
    width,
    height,
  }))
}
