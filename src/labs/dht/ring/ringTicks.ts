import { range } from 'd3-array'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint } from '../../../scene/graphics/geometry.ts'
import {
  clockwiseAngle,
  KEY_RANGE_BAND_WIDTH,
  type RingLayout,
  ringAngleAtId,
  ringPointAtId,
  unitVectorTowardRingId,
} from './ringGeometry.ts'
import type { RingNodeLabel } from './ringLabels.ts'
import { successorArrowGeometry } from './ringPointers.ts'
import type { RingArc } from './ringViewport.ts'

const MAX_TICKS = 64

/** The font size of a tick's label, in pixels before zoom. */
const TICK_FONT_SIZE = 13

const TICK_GAP = 12

/** The radius of a node on a ring with few nodes, in pixels before zoom. */
const NODE_RADIUS = 18

/**
 * Chooses one tick per identifier, up to 64 ticks, with a label every eighth of the ring. When the user zooms in, the
 * number of ticks doubles each time the zoom doubles. Every `step`-th identifier has a tick, and every `labelled`-th
 * tick is long and labeled.
 */
function ticksOf({ size, radius, unzoomedRadius = radius }: RingLayout) {
  const fewest = Math.min(size, MAX_TICKS)
  const closer = 2 ** Math.max(0, Math.floor(Math.log2(radius / unzoomedRadius)))
  const count = Math.min(size, fewest * closer)
  return { count, step: size / count, labelled: count > fewest ? 8 : fewest / 8 }
}

/**
 * Returns the SVG path of the ring's ticks, and their labels.
 *
 * @param taken identifiers that already have a label. Tick labels near them are omitted.
 *
 * @param crossed the successor pointers, as (from, to) pairs. Tick labels that they cross are omitted.
 *
 * @param pieces the visible arcs of the ring.
 */
export function layOutRingTicks(
  layout: RingLayout,
  taken: readonly number[],
  crossed: readonly (readonly [number, number])[] = [],
  pieces: readonly RingArc[] = [{ from: 0, to: layout.size }],
): { path: string; labels: RingNodeLabel[] } {
  const { count, step, labelled } = ticksOf(layout)
  const inner = (KEY_RANGE_BAND_WIDTH / 2 + 4) * layout.zoom
  let path = ''
  const labels: RingNodeLabel[] = []
  // A label needs about 52 pixels of the circumference, or more for long identifiers.
  const digits = String(layout.size - 1).length
  const clearance = (Math.max(52, 9 * digits) * layout.zoom) / layout.radius
  const drawn = pieces.flatMap(({ from, to }) =>
    range(Math.ceil(from / step), Math.min(Math.ceil(to / step), Math.ceil(from / step) + count)),
  )
  for (const i of drawn.map((tick) => tick % count)) {
    const id = i * step
    const long = i % labelled === 0
    path += `M${formatSvgPoint(ringPointAtId(layout, id, inner))}L${formatSvgPoint(ringPointAtId(layout, id, inner + (long ? 8 : 3) * layout.zoom))}`
    if (!long) continue
    const near = taken.some(
      (other) =>
        other === id || Math.min(clockwiseAngle(layout, id, other), clockwiseAngle(layout, other, id)) < clearance,
    )
    const beside =
      (Math.abs(unitVectorTowardRingId(layout, id).x) * estimateTextWidth(String(id), TICK_FONT_SIZE)) / 2 + TICK_GAP
    const offset = inner + Math.max(20, beside) * layout.zoom
    const under = crossed.some(([from, to]) => pointerCrossesLabel(layout, from, to, id, offset))
    if (!near && !under) labels.push({ id, at: ringPointAtId(layout, id, offset) })
  }
  return { path, labels }
}

/** Returns how far the tick labels extend beyond a ring with `size` identifiers, in pixels before zoom. */
export function spaceNeededForTickLabels(size: number): number {
  return KEY_RANGE_BAND_WIDTH / 2 + 4 + TICK_GAP + estimateTextWidth(String(size - 1), TICK_FONT_SIZE)
}

/** Whether the successor pointer between two nodes crosses a label at `id`, `offset` pixels outside the ring. */
function pointerCrossesLabel(layout: RingLayout, from: number, to: number, id: number, offset: number): boolean {
  // A node's pointer to itself stays next to the node, where there are no tick labels.
  if (from === to) return false
  const { zoom } = layout
  const { start, sweep, offsetAt } = successorArrowGeometry(layout, from, to, NODE_RADIUS * zoom, NODE_RADIUS * zoom)
  const turn = 2 * Math.PI
  const t = ((((ringAngleAtId(layout, id) - start) % turn) + turn) % turn) / sweep
  return t <= 1 && Math.abs(offsetAt(t) - offset) < 15 * zoom
}
