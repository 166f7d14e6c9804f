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
  readonly area: PixelRect
  /** The side length of a tile, in pixels. */
  readonly side: number
  /** Returns the box of a task's tile. */
  boxOf(index: number): PixelRect | undefined
}

/** The tiles for the tasks of a large job. */
export interface MapAndReduceTiles {
  readonly maps: TaskTileGrid
  readonly reduces: TaskTileGrid
  /** The fraction of each reducer's input that has arrived, from 0 to 1. */
  readonly copied: readonly number[]
}

const GAP = 2
const MAX_TILE_PX = 52
/** On a narrow stage, tasks are drawn as rows of text. This width is left free beside them for the shuffle messages. */
const MESSAGE_AREA_PX = 128

export function layOutMapAndReduceTiles(viewModel: JobViewModel, layout: JobLayout): MapAndReduceTiles {
  const tiles = layOutGrids(viewModel, layout)
  if (!layout.usesTextRows) return tiles
  const { top, bottom, margin, right, part } = layout
  // During the shuffle, leave space for messages in flight to the left of the reducers.
  const x = part === 'shuffle' ? margin + MESSAGE_AREA_PX : margin
  const lines = (count: number) => (index: number) => {
    const y = top + (index * (bottom - top)) / count
    return index < count ? { x, y, width: right - x, height: (bottom - top) / count } : undefined
  }
  return part === 'map'
    ? { ...tiles, maps: { ...tiles.maps, boxOf: lines(viewModel.maps.length) } }
    : { ...tiles, reduces: { ...tiles.reduces, boxOf: lines(viewModel.reduces.length) } }
}

function layOutGrids(viewModel: JobViewModel, layout: JobLayout): MapAndReduceTiles {
  const { columns, bottom, zoom } = layout
  // Leave space above the tiles for the task counts.
  const top = layout.top + 30 * zoom
  const height = Math.max(20, bottom - top)
  const area = (from: 'split' | 'reduce', to: 'partition' | 'output'): PixelRect => ({
    x: columns[from].x,
    y: top,
    width: columns[to].x + columns[to].width - columns[from].x,
    height,
  })
  return {
    maps: layOutTileGrid(
      viewModel.maps.map(({ status, again, backup }) =>
        status === 'running' && (again || backup !== undefined) ? 'again' : toTileState(status),
      ),
      area('split', 'partition'),
    ),
    reduces: layOutTileGrid(
      viewModel.reduces.map(({ status, again, backup }) =>
        status !== 'done' && (again || backup !== undefined) ? 'again' : toTileState(status),
      ),
      area('reduce', 'output'),
    ),
    copied: viewModel.reduces.map(({ status, pieces }) => {
      if (status === 'done') return 1
      const wanted = pieces.filter((piece) => piece !== 'none').length
      return wanted === 0 ? 0 : pieces.filter((piece) => piece === 'here').length / viewModel.maps.length
    }),
  }
}

function toTileState(status: string): TaskTileState {
  return status === 'done' ? 'done' : status === 'planned' || status === 'waiting' ? 'waiting' : 'running'
}

/** Lays out tiles in rows, at the largest size at which they all fit into the area. */
export function layOutTileGrid(states: readonly TaskTileState[], area: PixelRect): TaskTileGrid {
  const side = sideFor(states.length, area)
  const inRow = Math.max(1, Math.floor((area.width + GAP) / (side + GAP)))
  const boxOf = (index: number): PixelRect | undefined =>
    index < states.length
      ? {
          x: area.x + (index % inRow) * (side + GAP),
          y: area.y + Math.floor(index / inRow) * (side + GAP),
          width: side,
          height: side,
        }
      : undefined
  const paths = { waiting: '', running: '', again: '', done: '' }
  const counts = { waiting: 0, running: 0, again: 0, done: 0 }
  states.forEach((state, index) => {
    const { x, y } = boxOf(index) as PixelRect
    paths[state] += `M${x} ${y}h${side}v${side}h${-side}z`
    counts[state]++
  })
  return { paths, counts, area, side, boxOf }
}

function sideFor(count: number, { width, height }: PixelRect): number {
  let side = MAX_TILE_PX
  const rows = () => Math.ceil(count / Math.max(1, Math.floor((width + GAP) / (side + GAP))))
  while (side > 2 && rows() * (side + GAP) > height + GAP) side--
  return side
}
