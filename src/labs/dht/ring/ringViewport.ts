import { bisectLeft, bisector, least } from 'd3-array'
import { compareNumbers } from '../../../engine/text/collections.ts'
import { sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import { type Camera, isPointInBounds, type PixelBounds } from '../../../scene/graphics/camera.ts'
import { distance, type Point } from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { ringIdAtPoint, ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { KEY_RANGE_BAND_WIDTH } from './ringSizes.ts'

/**
 * Applies the user's zoom and pan (the camera) to a ring layout. The circle grows, but nodes and labels keep their
 * size.
 */
export function zoomRingLayout<Layout extends RingLayout>(layout: Layout, { k, x, y }: Camera): Layout {
  if (k === 1 && x === 0 && y === 0) return layout
  const { centre, radius } = layout
  const moved = { x: centre.x * k + x, y: centre.y * k + y }
  return { ...layout, centre: moved, radius: radius * k, unzoomedRadius: radius }
}

interface RingInViewport {
  readonly layout: RingLayout
  readonly middle: Point
}

/**
 * After the ring is resized, adjusts the user's zoom and pan (the camera) so that the same point stays in the middle of
 * the viewport.
 */
export function adjustCameraToResizedRing({ k, x, y }: Camera, before: RingInViewport, after: RingInViewport): Camera {
  const scale = after.layout.radius / before.layout.radius
  const carried = (axis: 'x' | 'y', offset: number) =>
    after.middle[axis] -
    after.layout.centre[axis] * k -
    (before.middle[axis] - before.layout.centre[axis] * k - offset) * scale
  return { k, x: carried('x', x), y: carried('y', y) }
}

/**
 * Limits panning: some part of the zoomed ring must stay within this distance of the view's center. The unit is the
 * radius of the unzoomed ring. The limit is above 1 so that zooming in on a point of the ring can keep that point under
 * the mouse pointer.
 */
const MAX_RING_DISTANCE = 1.1

/**
 * Shifts the camera so that part of the ring is visible. Otherwise, zooming into the center would show an empty screen.
 * The second argument is the layout before zooming.
 */
export function keepRingVisible(camera: Camera, { centre, radius }: RingLayout): Camera {
  const { k, x, y } = camera
  const from = { x: centre.x * k + x, y: centre.y * k + y }
  const away = distance(from, centre)
  const maxOffset = radius * (k + MAX_RING_DISTANCE)
  const minOffset = radius * (k - MAX_RING_DISTANCE)
  if (k <= 1 || (away >= minOffset && away <= maxOffset)) return camera
  // If the view is exactly at the ring's center, no part of the ring is nearest. Move toward the top of the ring in
  // that case.
  const out = away < 1e-6 ? { x: 0, y: 1 } : { x: (from.x - centre.x) / away, y: (from.y - centre.y) / away }
  const by = (away < minOffset ? minOffset : maxOffset) - away
  return { k, x: x + out.x * by, y: y + out.y * by }
}

/** The space for a node and its identifier label at maximum zoom. */
const NODE_SPACING_AT_MAX_ZOOM = 96
const MIN_ZOOM_LIMIT = 8

/** Returns the maximum zoom factor, at which each node has enough space for its label. */
export function maxRingZoom({ radius }: RingLayout, nodes: number): number {
  return Math.max(MIN_ZOOM_LIMIT, (NODE_SPACING_AT_MAX_ZOOM * nodes) / (2 * Math.PI * radius))
}

/**
 * An arc of the ring, given by two identifiers that may be fractional. If the arc passes identifier 0, `to` exceeds the
 * ring's size: on a ring of 64 identifiers, the arc from 60 to 4 has `to` = 68.
 */
export interface RingArc {
  readonly from: number
  readonly to: number
}

/** Returns the arcs of the ring that are inside `box`, in clockwise order. */
export function visibleRingArcs(layout: RingLayout, box: PixelBounds): RingArc[] {
  const { centre, radius, size } = layout
  const cuts: number[] = []
  const cut = (x: number, y: number) => cuts.push(ringIdAtPoint(layout, { x: centre.x + x, y: centre.y + y }))
  // Returns where a straight line crosses the ring. `away` is the line's distance from the ring's center. The results
  // are measured along the line, from its point nearest to the center.
  const crossings = (away: number) =>
    Math.abs(away) > radius ? [] : [1, -1].map((sign) => sign * Math.sqrt(radius * radius - away * away))
  for (const x of [box.left - centre.x, box.right - centre.x]) for (const y of crossings(x)) cut(x, y)
  for (const y of [box.top - centre.y, box.bottom - centre.y]) for (const x of crossings(y)) cut(x, y)
  cuts.sort(compareNumbers)
  if (cuts.length === 0) return isPointInBounds(box, ringPointAtId(layout, 0)) ? [{ from: 0, to: size }] : []
  const arcs: RingArc[] = []
  cuts.forEach((from, i) => {
    const to = cuts[i + 1] ?? (cuts[0] as number) + size
    if (to <= from || !isPointInBounds(box, ringPointAtId(layout, (from + to) / 2))) return
    const last = arcs.at(-1)
    if (last?.to === from) arcs[arcs.length - 1] = { from: last.from, to }
    else arcs.push({ from, to })
  })
  return arcs
}

/**
 * Returns the indices of the nodes on the given arcs. Includes one more node at each end of an arc, because that node's
 * key range may extend into the arc. `sorted` must be ascending.
 */
export function nodeIndicesOnArcs(arcs: readonly RingArc[], sorted: readonly number[], size: number): number[] {
  const count = sorted.length
  if (count === 0) return []
  const found = new Set<number>()
  for (const { from, to } of arcs) {
    const first = bisectLeft(sorted, from) - 1
    const last = to < size ? bisectLeft(sorted, to) : count + bisectLeft(sorted, to - size)
    for (let i = first; i <= last && found.size < count; i++) found.add((i + count) % count)
  }
  return sortIdsAscending(found)
}

const { center: nearestIndex } = bisector((id: number) => id)

/** Returns the node nearest to a point, if the node is within `reach`. */
export function findNearestRingNode(
  layout: RingLayout,
  sorted: readonly number[],
  at: Point,
  reach: number,
): number | undefined {
  const away = Math.abs(distance(at, layout.centre) - layout.radius)
  if (sorted.length === 0 || away > Math.max(reach, KEY_RANGE_BAND_WIDTH / 2)) return undefined
  const id = ringIdAtPoint(layout, at)
  const near = [sorted[nearestIndex(sorted, id)], sorted[0], sorted.at(-1)] as number[]
  const gap = (other: number) => {
    const steps = Math.abs(other - id)
    return Math.min(steps, layout.size - steps)
  }
  const nearest = least(near, gap) as number
  return distance(at, ringPointAtId(layout, nearest)) <= reach ? nearest : undefined
}
