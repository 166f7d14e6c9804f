import { sum } from 'd3-array'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { JobLayout } from './jobLayout.ts'

/** The position of a node in the row above the columns. */
export interface NodeChipBox extends PixelRect {
  readonly address: string
  /** Undefined if the chip is too small for a name. */
  readonly label: string | undefined
}

const CHARACTER = 8
const PADDING = 20
/** Names are 14 px times the zoom, and never smaller than 13 px. */
export const nodeChipFontSize = (zoom: number) => Math.max(13, 14 * zoom)
const widthOfName = (letters: number, zoom: number, padding = PADDING) =>
  (letters * CHARACTER * nodeChipFontSize(zoom)) / 14 + padding * zoom
/** A chip without a name is a square of at most this size. */
const MAX_SQUARE_PX = 14

/**
 * Places the client, namenode and master on the left and the workers on the right. A narrow stage uses two lines. If
 * the workers' names do not fit, the workers become squares in as many rows as needed.
 */
export function layOutNodeChips(
  layout: JobLayout,
  services: readonly string[],
  workers: readonly string[],
): NodeChipBox[] {
  const { zoom, margin, right, nodeRow } = layout
  const widthOf = (name: string) => widthOfName(name.length, zoom)
  const inTwo = nodeRow.lines === 2
  const needed = sum(services, (name) => widthOf(name) + 6 * zoom)
  // If all nodes share one line, first give the client, namenode and master 66% of the width. If the workers' names do
  // not fit in the rest, try 50% and then 40%.
  const halves = (inTwo ? [1] : [0.66, 0.5, 0.4]).map((share) => {
    const end = margin + Math.max((right - margin) * share, Math.min(needed, right - margin))
    const x = inTwo ? margin : end + 12 * zoom
    const y = inTwo ? nodeRow.y + nodeRow.height + 5 : nodeRow.y
    const box: PixelRect = { x, y, width: Math.max(0, right - x), height: nodeRow.height }
    return { end, box, chips: layOutNamedChips(workers, box, inTwo, zoom) }
  })
  const found = halves.find(({ chips }) => chips !== undefined) ?? (halves.at(-1) as (typeof halves)[number])
  const placed = spreadNames(services, margin, found.end, widthOf, inTwo ? 'edges' : 'start')
  return [
    ...placed.map((place) => ({ ...place, y: nodeRow.y, height: nodeRow.height })),
    ...(found.chips ?? layOutSquares(workers, found.box)),
  ]
}

/** Returns equally wide chips with names, with full padding if possible. Returns undefined if they do not fit. */
function layOutNamedChips(
  workers: readonly string[],
  box: PixelRect,
  fromLeft: boolean,
  zoom: number,
): NodeChipBox[] | undefined {
  const longest = Math.max(0, ...workers.map((name) => name.length))
  for (const padding of [PADDING, 8]) {
    const width = widthOfName(longest, zoom, padding)
    const gap = Math.min(26 * zoom, (box.width - width * workers.length) / Math.max(1, workers.length - 1))
    if (gap < 4) continue
    const start = fromLeft ? box.x : box.x + box.width - width * workers.length - gap * (workers.length - 1)
    return workers.map((address, i) => ({ ...box, address, label: address, x: start + i * (width + gap), width }))
  }
  return undefined
}

/** Distributes names along a line, either from its start with an equal gap after each name, or from edge to edge. */
function spreadNames(
  names: readonly string[],
  from: number,
  to: number,
  widthOf: (name: string) => number,
  how: 'start' | 'edges',
) {
  const total = sum(names, (name) => widthOf(name))
  const gaps = how === 'edges' ? names.length - 1 : names.length
  const gap = Math.max(4, (to - from - total) / Math.max(1, gaps))
  let x = from
  return names.map((name) => {
    const place = { address: name, label: name, x, width: widthOf(name) }
    x += place.width + gap
    return place
  })
}

/** Returns the largest squares that all fit into the box. */
function layOutSquares(names: readonly string[], box: PixelRect): NodeChipBox[] {
  let side = MAX_SQUARE_PX
  const inRow = () => Math.max(1, Math.floor((box.width + 2) / (side + 2)))
  while (side > 4 && Math.ceil(names.length / inRow()) * (side + 2) > box.height + 2) side--
  const columns = inRow()
  return names.map((address, i) => ({
    address,
    label: undefined,
    x: box.x + (i % columns) * (side + 2),
    y: box.y + Math.floor(i / columns) * (side + 2),
    width: side,
    height: side,
  }))
}
