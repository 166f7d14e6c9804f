import type { Step } from '../../../engine/record/step.ts'
import type { WorkerState } from '../../../protocols/mapreduce/state.ts'
import type { Rect } from './plan.ts'

/** The most that one machine comes to hold. Cells have places for them from the start, so that nothing moves. */
export interface Extent {
  readonly tasks: number
  readonly blocks: number
}

export function extentOf(steps: readonly Step<unknown>[]): Extent {
  const workers = steps.flatMap(({ after }) => (Object(after).role === 'worker' ? (after as WorkerState) : []))
  const most = (held: (w: WorkerState) => object) =>
    workers.reduce((count, w) => Math.max(count, Object.keys(held(w)).length), 2)
  return { tasks: most((w) => ({ ...w.maps, ...w.reduces })), blocks: most((w) => w.blocks) }
}

const GAP = 2

/** Places for so many things in a cell, filled from the bottom, in the grid that suits words `aspect` times as wide as high. */
export function tilesIn(cell: Rect, count: number, aspect: number): Rect[] {
  const grids = Array.from({ length: count }, (_, i) => ({
    across: i + 1,
    width: (cell.width + GAP) / (i + 1) - GAP,
    height: Math.min(36, (cell.height + GAP) / Math.ceil(count / (i + 1)) - GAP),
  }))
  const sizeOf = ({ width, height }: (typeof grids)[number]) => Math.min(width / aspect, height)
  const { across, width, height } = grids.reduce((best, one) => (sizeOf(one) >= sizeOf(best) ? one : best))
  return grids.map((_, i) => ({
    x: cell.x + (i % across) * (width + GAP),
    y: cell.y + cell.height - height - Math.floor(i / across) * (height + GAP),
    width: Math.max(1, width),
    height: Math.max(1, height),
  }))
}
