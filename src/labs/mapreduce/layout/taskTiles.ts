import { fitSquaresInArea } from '../../../scene/graphics/evenDivision.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { JobLayout } from './jobLayout.ts'

/** The state of a task, which decides the style of its tile. */
export type TaskTileState = 'waiting' | 'running' | 'again' | 'done'

/** A grid of tiles, used when there are too many tasks to draw as boxes. */
export interface TaskTileGrid {
  /** One SVG path per state, with all tiles in that state. Thousands of tiles therefore need only four elements. */
  readonly paths: Readonly<Record<TaskTileState, string>>
  readonly counts: Readonly<Record<TaskTileState, number>>
  readonly total: number
  readonly area: PixelRect
  /** The side length of a tile. */
  readonly side: number
  /** Returns the box of a task's tile. */
  boxOf(index: number): PixelRect | undefined
}

/** The tiles for the tasks of a large job. */
export interface MapAndReduceTiles {
  readonly maps: TaskTileGrid
  readonly reduces: TaskTileGrid
}

const MAX_TILE_PX = 52

export function layOutMapAndReduceTiles(viewModel: JobViewModel, layout: JobLayout): MapAndReduceTiles {
  const { columns, bottom } = layout
  // Leave space above the tiles for the task counts.
  const top = layout.top + 30
  const height = Math.max(20, bottom - top)
  const area = (column: 'map' | 'reduce'): PixelRect => ({ ...columns[column], y: top, height })
  return {
    maps: layOutTileGrid(
      viewModel.maps.map(({ status, again, backup }) =>
        status === 'running' && (again || backup !== undefined) ? 'again' : toTileState(status),
      ),
      area('map'),
    ),
    reduces: layOutTileGrid(
      viewModel.reduces.map(({ status, again, backup }) =>
        status !== 'done' && (again || backup !== undefined) ? 'again' : toTileState(status),
      ),
      area('reduce'),
    ),
  }
}

function toTileState(status: string): TaskTileState {
  return status === 'done' ? 'done' : status === 'planned' || status === 'waiting' ? 'waiting' : 'running'
}

/** Lays out tiles in rows, at the largest size at which they all fit into the area. */
export function layOutTileGrid(states: readonly TaskTileState[], area: PixelRect): TaskTileGrid {
  const { side, boxAt } = fitSquaresInArea(states.length, area, 2, MAX_TILE_PX)
  const paths = { waiting: '', running: '', again: '', done: '' }
  const counts = { waiting: 0, running: 0, again: 0, done: 0 }
  states.forEach((state, index) => {
    const { x, y } = boxAt(index)
    paths[state] += `M${x} ${y}h${side}v${side}h${-side}z`
    counts[state]++
  })
  const total = states.length
  return { paths, counts, total, area, side, boxOf: (index) => (index < total ? boxAt(index) : undefined) }
}
