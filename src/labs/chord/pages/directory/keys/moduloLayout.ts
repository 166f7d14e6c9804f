import { group, max, range, sort } from 'd3-array'
import { maxOverItems } from '../../../../../engine/text/collections.ts'
import { nodeByModuloHashing } from '../../../../../protocols/chord/keyAssignment.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import type { PixelRect, Point } from '../../../../../scene/graphics/geometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'

/** The box of one node in the modulo hashing figure. */
interface ModuloNodeBox extends PixelRect {
  /** The node number, from 1 to M. Higher numbers are empty slots for nodes that may join. */
  readonly node: number
}

/** The space for one key, in pixels. */
interface ModuloKeyCell extends ElementSize {
  /** The font size of the key's number, or 0 to hide the number. */
  readonly font: number
}

const GAP = 12
/** The height of a box's header, which shows the node's number. */
export const MODULO_BOX_HEADER_HEIGHT = 30
const PADDING = 8
/** The sizes in which a key can be drawn. The layout uses the largest size at which all keys fit in their boxes. */
const CELL_SIZES: readonly ModuloKeyCell[] = [
  { width: 56, height: 34, font: 18 },
  { width: 43, height: 26, font: 14 },
  { width: 15, height: 15, font: 0 },
]

/**
 * Lays out a grid of node boxes that are as square as possible, with the keys in rows. `at` holds the center of
 * each key, and `cell` is the space for one key.
 * @param counts the number of nodes at each step. The grid fits the largest count, so that no box moves between steps.
 */
export function layOutModuloHashingBoxes(
  size: ElementSize,
  keys: readonly DhtId[],
  nodes: number,
  counts: readonly number[],
) {
  const slots = countSlots(Math.max(nodes, ...counts))
  const maxKeys = maxOverItems([nodes, ...counts], (count) => maxKeysPerNode(keys, count), 1)
  const grids = range(slots).map((i) => gridOf(size, slots, i + 1))
  const { grid, cell } = chooseGridAndCell(maxKeys, grids)
  const boxes = range(slots).map((i) => boxAt(grid, i))
  const at = new Map<DhtId, Point>()
  for (const [node, nodeKeys] of groupKeysByNode(keys, nodes)) {
    const box = boxes[node - 1] as ModuloNodeBox
    for (const [i, key] of nodeKeys.entries()) at.set(key, keyPosition(box, cell, i))
  }
  return { boxes, at, cell }
}

/** Rounds the number of nodes up to a full grid, so that adding a node rarely moves the other boxes. */
function countSlots(nodes: number): number {
  return nodes <= 9 ? 9 : nodes <= 12 ? 12 : 16
}

const groupKeysByNode = (keys: readonly DhtId[], nodes: number) => group(keys, (key) => nodeByModuloHashing(key, nodes))

function maxKeysPerNode(keys: readonly DhtId[], nodes: number): number {
  return max(groupKeysByNode(keys, nodes).values(), ({ length }) => length) ?? 0
}

/** Chooses the largest cell size that fits in a grid of roughly square boxes. */
function chooseGridAndCell(maxKeys: number, grids: readonly Grid[]) {
  const sorted = sort(grids, gridPenalty)
  const best = sorted[0] as Grid
  const good = sorted.filter((grid) => gridPenalty(grid) <= gridPenalty(best) + TOLERANCE)
  for (const cell of CELL_SIZES) {
    const grid = good.find((item) => capacity(item, cell) >= maxKeys)
    if (grid !== undefined) return { grid, cell }
  }
  return { grid: best, cell: shrinkCellToFit(best, maxKeys) }
}

interface Grid extends ElementSize {
  /** The number of unused slots in the last row. */
  readonly empty: number
  readonly columns: number
}

function gridOf(size: ElementSize, slots: number, columns: number): Grid {
  const rows = Math.ceil(slots / columns)
  return {
    empty: rows * columns - slots,
    columns,
    width: (size.width - GAP * (columns - 1)) / columns,
    height: (size.height - GAP * (rows - 1)) / rows,
  }
}

/** Scores how far the boxes are from square. Empty slots in the last row add to the penalty. */
function gridPenalty({ width, height, empty }: Grid): number {
  return Math.abs(Math.log(Math.max(1, width) / Math.max(1, height))) + empty * 0.25
}

/** A grid may have this much more `gridPenalty` than the best grid, if it allows the keys to be drawn larger. */
const TOLERANCE = 0.7

const columnsIn = (width: number, cell: ElementSize) => Math.max(0, Math.floor((width - 2 * PADDING) / cell.width))
const capacity = ({ width, height }: Grid, cell: ElementSize) =>
  columnsIn(width, cell) * Math.max(0, Math.floor((height - MODULO_BOX_HEADER_HEIGHT - PADDING) / cell.height))

/** Returns a cell that is small enough to fit all keys, for when even the smallest standard cell is too large. */
function shrinkCellToFit({ width, height }: Grid, maxKeys: number): ModuloKeyCell {
  const side = Math.sqrt(Math.max(1, (width - 2 * PADDING) * (height - MODULO_BOX_HEADER_HEIGHT - PADDING)) / maxKeys)
  const size = Math.floor(side * 0.8)
  return { width: size, height: size, font: 0 }
}

function boxAt({ columns, width, height }: Grid, i: number): ModuloNodeBox {
  const [column, row] = [i % columns, Math.floor(i / columns)]
  return { node: i + 1, x: column * (width + GAP), y: row * (height + GAP), width, height }
}

function keyPosition(box: ModuloNodeBox, cell: ElementSize, i: number): Point {
  const columns = Math.max(1, columnsIn(box.width, cell))
  return {
    x: box.x + PADDING + cell.width * ((i % columns) + 0.5),
    y: box.y + MODULO_BOX_HEADER_HEIGHT + cell.height * (Math.floor(i / columns) + 0.5),
  }
}
