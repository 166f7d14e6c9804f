import { bisectLeft, bisector } from 'd3-array'
import { type Box, type Camera, contains } from './camera.ts'
import { distance, type Point } from './geometry.ts'
import { BAND, idAt, pointOf, type RingLayout } from './ring.ts'

/** A ring as a camera sees it: its circle grows, what stands on it does not. */
export function zoomedLayout(layout: RingLayout, { k, x, y }: Camera): RingLayout {
  if (k === 1 && x === 0 && y === 0) return layout
  const { centre, radius } = layout
  const moved = { x: centre.x * k + x, y: centre.y * k + y }
  return { ...layout, centre: moved, radius: radius * k, home: radius, height: undefined }
}

/** The camera that shows the point in the middle of one layout's box in the middle of another's. */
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

/** How near to the middle of the whole ring some of it stays, as a part of its radius: what is under the wheel may stay there. */
const KEPT = 1.1

/**
 * The camera with a part of the ring in sight: a ring is hollow, and one who looks closely at its middle sees nothing.
 * `layout` is that of the whole ring.
 */
export function withRingInSight({ centre, radius }: RingLayout, camera: Camera): Camera {
  const { k, x, y } = camera
  const from = { x: centre.x * k + x, y: centre.y * k + y }
  const away = distance(from, centre)
  const most = radius * (k + KEPT)
  const least = radius * (k - KEPT)
  if (k <= 1 || (away >= least && away <= most)) return camera
  // From the very middle there is no way out that is shorter than another: upwards.
  const out = away < 1e-6 ? { x: 0, y: 1 } : { x: (from.x - centre.x) / away, y: (from.y - centre.y) / away }
  const by = (away < least ? least : most) - away
  return { k, x: x + out.x * by, y: y + out.y * by }
}

/** Room for a node with its identifier on the most crowded part of a ring that is looked at closely, in pixels. */
const ROOMY = 96
const LEAST_ZOOM = 8

/** How close one can look at a ring: until each node has room for itself. */
export function closest({ radius }: RingLayout, nodes: number): number {
  return Math.max(LEAST_ZOOM, (ROOMY * nodes) / (2 * Math.PI * radius))
}

/** A piece of the circle of identifiers: `from` is in [0, size), `to` may lie beyond size. Not whole numbers. */
export interface Piece {
  readonly from: number
  readonly to: number
}

/** The pieces of the ring that lie in a box, clockwise. */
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
 * Which of the nodes lie on pieces of the ring, as indices, and one more at each end of a piece: its arc may reach
 * into it. `sorted` is ascending.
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

/** The node that is nearest to a point, if it is within `reach` pixels of it or on the band beside it. */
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
