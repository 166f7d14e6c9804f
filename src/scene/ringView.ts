import { bisectLeft, bisector } from 'd3-array'
import { type Box, type Camera, contains } from './camera.ts'
import { distance, type Point } from './geometry.ts'
import { BAND, idAt, pointOf, type RingLayout } from './ring.ts'

/** Applies a camera to a ring layout. The circle grows, but nodes and labels keep their size. */
export function zoomedLayout(layout: RingLayout, { k, x, y }: Camera): RingLayout {
  if (k === 1 && x === 0 && y === 0) return layout
  const { centre, radius } = layout
  const moved = { x: centre.x * k + x, y: centre.y * k + y }
  return { ...layout, centre: moved, radius: radius * k, unzoomedRadius: radius, height: undefined }
}

/** Converts a camera from one layout to another so that the same point stays in the middle of the viewport. */
export function carriedOver(
  { k, x, y }: Camera,
  before: { readonly layout: RingLayout; readonly middle: Point },
  after: { readonly layout: RingLayout; readonly middle: Point },
): Camera {
  const scale = after.layout.radius / before.layout.radius
  const carried = (axis: 'x' | 'y', offset: number) =>
    after.middle[axis] -
    after.layout.centre[axis] * k -
    (before.middle[axis] - before.layout.centre[axis] * k - offset) * scale
  return { k, x: carried('x', x), y: carried('y', y) }
}

/**
 * The maximum distance from the unzoomed center to the nearest part of the zoomed ring, in unzoomed radii. It is above
 * 1 so that a point of the ring can stay under the mouse pointer during zooming.
 */
const KEPT = 1.1

/**
 * Shifts the camera so that part of the ring is visible. Otherwise, zooming into the center would show an empty screen.
 * `layout` is the unzoomed layout.
 */
export function withRingInSight({ centre, radius }: RingLayout, camera: Camera): Camera {
  const { k, x, y } = camera
  const from = { x: centre.x * k + x, y: centre.y * k + y }
  const away = distance(from, centre)
  const most = radius * (k + KEPT)
  const least = radius * (k - KEPT)
  if (k <= 1 || (away >= least && away <= most)) return camera
  // At the exact center all directions are equally near, so move to the top of the ring.
  const out = away < 1e-6 ? { x: 0, y: 1 } : { x: (from.x - centre.x) / away, y: (from.y - centre.y) / away }
  const by = (away < least ? least : most) - away
  return { k, x: x + out.x * by, y: y + out.y * by }
}

/** The space for a node and its identifier label at maximum zoom, in pixels. */
const ROOMY = 96
const LEAST_ZOOM = 8

/** Returns the maximum zoom factor, at which each node has enough space for its label. */
export function closest({ radius }: RingLayout, nodes: number): number {
  return Math.max(LEAST_ZOOM, (ROOMY * nodes) / (2 * Math.PI * radius))
}

/** A range of fractional identifiers on the ring. `from` is in [0, size), and `to` may exceed size. */
export interface Piece {
  readonly from: number
  readonly to: number
}

/** Returns the arcs of the ring that are inside `box`, in clockwise order. */
export function piecesIn(layout: RingLayout, box: Box): Piece[] {
  const { centre, radius, size } = layout
  const cuts: number[] = []
  const cut = (x: number, y: number) => cuts.push(idAt(layout, { x: centre.x + x, y: centre.y + y }))
  for (const x of [box.left - centre.x, box.right - centre.x]) {
    if (Math.abs(x) > radius) continue
    const y = Math.sqrt(radius * radius - x * x)
    cut(x, y)
    cut(x, -y)
  }
  for (const y of [box.top - centre.y, box.bottom - centre.y]) {
    if (Math.abs(y) > radius) continue
    const x = Math.sqrt(radius * radius - y * y)
    cut(x, y)
    cut(-x, y)
  }
  cuts.sort((a, b) => a - b)
  if (cuts.length === 0) return contains(box, pointOf(layout, 0)) ? [{ from: 0, to: size }] : []
  const pieces: Piece[] = []
  cuts.forEach((from, i) => {
    const to = cuts[i + 1] ?? (cuts[0] as number) + size
    if (to <= from || !contains(box, pointOf(layout, (from + to) / 2))) return
    const last = pieces.at(-1)
    if (last?.to === from) pieces[pieces.length - 1] = { from: last.from, to }
    else pieces.push({ from, to })
  })
  return pieces
}

/**
 * Returns the indices of the nodes on the given arcs. Includes one more node at each end of an arc, because that node's
 * key range may extend into the arc. `sorted` must be ascending.
 */
export function indicesOn(pieces: readonly Piece[], sorted: readonly number[], size: number): number[] {
  const count = sorted.length
  if (count === 0) return []
  const found = new Set<number>()
  for (const { from, to } of pieces) {
    const first = bisectLeft(sorted, from) - 1
    const last = to < size ? bisectLeft(sorted, to) : count + bisectLeft(sorted, to - size)
    for (let i = first; i <= last && found.size < count; i++) found.add((i + count) % count)
  }
  return [...found].sort((a, b) => a - b)
}

const { center: nearestIndex } = bisector((id: number) => id)

/** Returns the node nearest to a point, if the node is within `reach` pixels. */
export function nodeNear(layout: RingLayout, sorted: readonly number[], at: Point, reach: number): number | undefined {
  const away = Math.abs(distance(at, layout.centre) - layout.radius)
  if (sorted.length === 0 || away > Math.max(reach, (BAND / 2) * layout.zoom)) return undefined
  const id = idAt(layout, at)
  const near = [sorted[nearestIndex(sorted, id)], sorted[0], sorted[sorted.length - 1]] as number[]
  const gap = (other: number) => {
    const steps = Math.abs(other - id)
    return Math.min(steps, layout.size - steps)
  }
  const nearest = near.reduce((best, other) => (gap(other) < gap(best) ? other : best))
  return distance(at, pointOf(layout, nearest)) <= reach ? nearest : undefined
}
