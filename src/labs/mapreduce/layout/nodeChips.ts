import { sum } from 'd3-array'
import { fitSquaresInArea } from '../../../scene/graphics/evenDivision.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { JobLayout } from './jobLayout.ts'

/** The position of a node in the row above the columns. */
interface NodeChipBox extends PixelRect {
  readonly address: string
  /** Undefined if the chip is too small for a name. */
  readonly label: string | undefined
}

/** A node in the row above the columns, with its status at one step. */
export interface MapReduceNodeChip extends NodeChipBox {
  readonly status: 'up' | 'down'
  /** The slowdown factor. 1 means normal speed. */
  readonly slow: number
  /** The place of a note about the node's speed. Undefined if the headings or a message need that space. */
  readonly noteSide: 'above' | 'below' | undefined
  readonly active: boolean
  readonly selected: boolean
}

const CHARACTER = 8
const PADDING = 20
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
  const { space, nodeRow } = layout
  const widthOf = (name: string) => name.length * CHARACTER + PADDING
  const inTwo = nodeRow.workersY > nodeRow.y
  const needed = sum(services, (name) => widthOf(name) + 6)
  // If all nodes share one line, first give the client, namenode and master 66% of the width. If the workers' names do
  // not fit in the rest, try 50% and then 40%.
  const divisions = (inTwo ? [1] : [0.66, 0.5, 0.4]).map((share) => {
    const end = Math.max(space.width * share, Math.min(needed, space.width))
    const x = inTwo ? 0 : end + 12
    const box: PixelRect = { x, y: nodeRow.workersY, width: Math.max(0, space.width - x), height: nodeRow.height }
    return { end, box, chips: layOutNamedChips(workers, box, inTwo) }
  })
  const found = divisions.find(({ chips }) => chips !== undefined) ?? (divisions.at(-1) as (typeof divisions)[number])
  // If the client, namenode and master have their own line, they span its full width. If the workers share the line,
  // one more gap is needed before the first worker.
  const gaps = Math.max(1, services.length - (inTwo ? 1 : 0))
  const gap = Math.max(4, (found.end - sum(services, widthOf)) / gaps)
  let x = 0
  const serviceChips = services.map((address) => {
    const chip = { address, label: address, x, y: nodeRow.y, width: widthOf(address), height: nodeRow.height }
    x += chip.width + gap
    return chip
  })
  const { boxAt } = fitSquaresInArea(workers.length, found.box, 4, MAX_SQUARE_PX)
  return [
    ...serviceChips,
    ...(found.chips ?? workers.map((address, i) => ({ address, label: undefined, ...boxAt(i) }))),
  ]
}

/** The text in front of the workers that have no frame. A narrow stage has no space for it. */
export const OTHER_WORKERS_LABEL = { text: 'Other workers', width: 96, minStageWidth: 560 } as const

/** Places the master and the workers without a frame at the left, and leaves the rest of the row to the barrier. */
export function layOutMasterRow(
  { space, nodeRow }: JobLayout,
  master: string,
  workers: readonly string[],
): NodeChipBox[] {
  const { y, height } = nodeRow
  const width = master.length * CHARACTER + PADDING
  const x = width + (space.width >= OTHER_WORKERS_LABEL.minStageWidth ? OTHER_WORKERS_LABEL.width + 24 : 8)
  const longest = Math.max(0, ...workers.map((name) => name.length))
  const box = { x, y, height, width: Math.min(space.width - x, workers.length * (longest * CHARACTER + PADDING + 6)) }
  const { boxAt } = fitSquaresInArea(workers.length, box, 4, MAX_SQUARE_PX)
  return [
    { address: master, label: 'Master', x: 0, y, width, height },
    ...(layOutNamedChips(workers, box, true) ??
      workers.map((address, i) => ({ address, label: undefined, ...boxAt(i) }))),
  ]
}

/** Returns equally wide chips with names, with full padding if possible. Returns undefined if they do not fit. */
function layOutNamedChips(workers: readonly string[], box: PixelRect, fromLeft: boolean): NodeChipBox[] | undefined {
  const longest = Math.max(0, ...workers.map((name) => name.length))
  for (const padding of [PADDING, 8]) {
    const width = longest * CHARACTER + padding
    const gap = Math.min(26, (box.width - width * workers.length) / Math.max(1, workers.length - 1))
    if (gap < 4) continue
    const start = fromLeft ? box.x : box.x + box.width - width * workers.length - gap * (workers.length - 1)
    return workers.map((address, i) => ({ ...box, address, label: address, x: start + i * (width + gap), width }))
  }
  return undefined
}
