import { nodeByModuloHashing } from '../../../protocols/chord/directory.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { Point } from '../../../scene/geometry.ts'
import type { ElementSize } from '../../../ui/useSize.ts'

/** The box of one node in the modulo hashing figure. */
export interface Box {
  /** The node number, from 1 to M. Higher numbers are empty slots for nodes that may join. */
  readonly node: number
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface Boxes {
  readonly boxes: readonly Box[]
  /** The center of each key. */
  readonly at: ReadonlyMap<DhtId, Point>
  /** The size of one key's cell. The key's number is shown if the cell is large enough. */
  readonly cell: Cell
}

/** The space for one key, in pixels. */
export interface Cell extends ElementSize {
  /** The font size of the key's number, or 0 to hide the number. */
  readonly font: number
}

const GAP = 12
/** The height of a box's header, which shows the node's number. */
export const HEAD = 30
const PADDING = 8
/** The cell sizes in order of preference. */
const CELLS: readonly Cell[] = [
  { width: 56, height: 34, font: 18 },
  { width: 43, height: 26, font: 14 },
  { width: 15, height: 15, font: 0 },
]

/**
 * Lays out a grid of node boxes that are as square as possible, with the keys in rows.
 * @param counts the number of nodes at each step. The grid fits the largest count, so that no box moves between steps.
 */
export function boxesIn(size: ElementSize, keys: readonly DhtId[], nodes: number, counts: readonly number[]): Boxes {
  const places = placesFor(Math.max(nodes, ...counts))
  const fullest = Math.max(1, ...[nodes, ...counts].map((count) => fullestOf(keys, count)))
  const grids = Array.from({ length: places }, (_, i) => gridOf(size, places, i + 1))
  const { grid, cell } = roomFor(fullest, grids)
  const boxes = Array.from({ length: places }, (_, i) => boxAt(grid, i))
  const at = new Map<DhtId, Point>()
  for (const [node, shelf] of shelvesOf(keys, nodes)) {
    const box = boxes[node - 1] as Box
    for (const [i, key] of shelf.entries()) at.set(key, placeIn(box, cell, i))
  }
  return { boxes, at, cell }
}

/** Rounds the number of nodes up to a full grid, so that adding a node rarely moves the other boxes. */
function placesFor(nodes: number): number {
  return nodes <= 9 ? 9 : nodes <= 12 ? 12 : 16
}

function shelvesOf(keys: readonly DhtId[], nodes: number): ReadonlyMap<number, readonly DhtId[]> {
  const shelves = new Map<number, DhtId[]>()
  for (const key of keys) {
    const node = nodeByModuloHashing(key, nodes)
    shelves.set(node, [...(shelves.get(node) ?? []), key])
  }
  return shelves
}

function fullestOf(keys: readonly DhtId[], nodes: number): number {
  return Math.max(0, ...[...shelvesOf(keys, nodes).values()].map((shelf) => shelf.length))
}

/** Chooses the largest cell size that fits in a grid of roughly square boxes. */
function roomFor(fullest: number, grids: readonly Grid[]): { readonly grid: Grid; readonly cell: Cell } {
  const sorted = [...grids].sort((a, b) => badness(a) - badness(b))
  const best = sorted[0] as Grid
  const good = sorted.filter((grid) => badness(grid) <= badness(best) + TOLERANCE)
  for (const cell of CELLS) {
    const grid = good.find((one) => capacity(one, cell) >= fullest)
    if (grid !== undefined) return { grid, cell }
  }
  return { grid: best, cell: squeezed(best, fullest) }
}

interface Grid {
  /** The number of unused slots in the last row. */
  readonly empty: number
  readonly columns: number
  readonly width: number
  readonly height: number
}

function gridOf(size: ElementSize, places: number, columns: number): Grid {
  const rows = Math.ceil(places / columns)
  return {
    empty: rows * columns - places,
    columns,
    width: (size.width - GAP * (columns - 1)) / columns,
    height: (size.height - GAP * (rows - 1)) / rows,
  }
}

/** Scores how far the boxes are from square. Empty slots in the last row add to the penalty. */
function badness({ width, height, empty }: Grid): number {
  return Math.abs(Math.log(Math.max(1, width) / Math.max(1, height))) + empty * 0.25
}

/** The extra penalty that is acceptable in exchange for larger keys. */
const TOLERANCE = 0.7

const columnsIn = (width: number, cell: ElementSize) => Math.max(0, Math.floor((width - 2 * PADDING) / cell.width))
const capacity = ({ width, height }: Grid, cell: ElementSize) =>
  columnsIn(width, cell) * Math.max(0, Math.floor((height - HEAD - PADDING) / cell.height))

/** Returns a cell that is small enough to fit all keys, for when even the smallest standard cell is too large. */
function squeezed({ width, height }: Grid, fullest: number): Cell {
  const side = Math.sqrt(Math.max(1, (width - 2 * PADDING) * (height - HEAD - PADDING)) / fullest)
  return { width: Math.floor(side * 0.8), height: Math.floor(side * 0.8), font: 0 }
}

function boxAt({ columns, width, height }: Grid, i: number): Box {
  const [column, row] = [i % columns, Math.floor(i / columns)]
  return { node: i + 1, x: column * (width + GAP), y: row * (height + GAP), width, height }
}

function placeIn(box: Box, cell: ElementSize, i: number): Point {
  const columns = Math.max(1, columnsIn(box.width, cell))
  return {
    x: box.x + PADDING + cell.width * ((i % columns) + 0.5),
    y: box.y + HEAD + cell.height * (Math.floor(i / columns) + 0.5),
  }
}
