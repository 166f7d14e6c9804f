import { curveBasis, line } from 'd3-shape'
import { type Curve, curvePath, distance, lerp, type Point, round, shortOf } from './geometry.ts'
import { angleOf, pointOf, polar, type RingLayout, spanOf } from './ring.ts'

/** What a pointer's line takes beside its middle, in pixels. */
const LINE = 3

const outside = line<Point>()
  .x((p) => round(p.x))
  .y((p) => round(p.y))
  .curve(curveBasis)

/** A successor pointer: clockwise, outside the ring, higher the further it reaches; to the node itself a small loop. */
export function successorPath(layout: RingLayout, from: number, to: number, rFrom: number, rTo: number): string {
  if (from === to) return curvePath(selfLoop(layout, from, rFrom))
  const { start, sweep, offsetAt } = successorWay(layout, from, to, rFrom, rTo)
  const points = PARTS.map((t) => polar(layout, start + sweep * t, offsetAt(t)))
  return outside(points) ?? ''
}

/** The parts of a pointer's way at which it is drawn. */
const PARTS = Array.from({ length: 25 }, (_, i) => i / 24)

/** Where a successor pointer to another node begins, how far it goes clockwise, and how far outside the ring it is at a part of its way. */
export function successorWay(layout: RingLayout, from: number, to: number, rFrom: number, rTo: number) {
  const span = spanOf(layout, from, to)
  const reach = reachOf(span)
  // A long pointer meets its node from further outside than a short one, so that two do not share their ends.
  const slant = Math.PI * (0.46 - 0.18 * reach)
  const leave = onCircle(layout, rFrom + 1, Math.PI * 0.2)
  const meet = onCircle(layout, rTo + 3 * layout.zoom, slant)
  const start = angleOf(layout, from) + Math.min(leave.angle, span / 3)
  const sweep = span - Math.min(leave.angle, span / 3) - Math.min(meet.angle, span / 3)
  const endsAt = (t: number) => (1 - t) * leave.offset + t * meet.offset
  // As high as it may be where it has the least room: an arc with a flat side would not look like one.
  const height = PARTS.reduce(
    (least, t) => {
      const shape = arcShape(t)
      const room = Math.max(0, roomAt(layout, start + sweep * t) - endsAt(t))
      return shape < 0.5 ? least : Math.min(least, endsAt(t) + room / shape)
    },
    Math.max(rFrom, rTo) + (10 + 20 * reach) * layout.zoom,
  )
  return { start, sweep, offsetAt: (t: number) => endsAt(t) + (height - endsAt(t)) * arcShape(t) }
}

/** How far the control points of a loop lie outside its node, and beside its middle, in pixels before zoom. */
const LOOP = { outside: 46, beside: 34 } as const

/** The pointer of a node to itself: a small loop outside the ring, clockwise, beside the node's label. */
function selfLoop(layout: RingLayout, id: number, r: number): Curve {
  const angle = angleOf(layout, id)
  const { zoom } = layout
  const leave = onCircle(layout, r + 1, Math.PI * 0.2)
  const meet = onCircle(layout, r + 3 * zoom, Math.PI * 0.2)
  const height = r + LOOP.outside * zoom
  // As far out as the drawing reaches: the middle of the curve is at three quarters of its control points.
  const most = (4 * roomAt(layout, angle) - leave.offset) / 3
  const control = Math.max(r, Math.min(height, most))
  const beside = (LOOP.beside * zoom) / layout.radius
  return {
    from: polar(layout, angle - leave.angle, leave.offset),
    control: polar(layout, angle - beside, control),
    control2: polar(layout, angle + beside, control),
    to: polar(layout, angle + meet.angle, meet.offset),
  }
}

/** How far a pointer reaches: 1 for an eighth of the ring, at most 2. */
function reachOf(span: number): number {
  return Math.min(span / (Math.PI / 4), 2)
}

/** How far outside the ring a pointer may be in a direction (clockwise from the top), so that it stays in the drawing. */
export function roomAt({ centre, radius, height }: RingLayout, angle: number): number {
  const down = -Math.cos(angle)
  if (height === undefined || Math.abs(down) < 1e-6) return Number.POSITIVE_INFINITY
  return ((down > 0 ? height - centre.y : centre.y) - LINE) / Math.abs(down) - radius
}

/** A pointer's height along its way, as a part of that of its middle. */
function arcShape(t: number): number {
  return Math.sin(Math.PI * t) ** 0.75
}

/** A point `r` from a node, `slant` off the outward direction: how far outside, and how far along the ring. */
function onCircle(layout: RingLayout, r: number, slant: number): { offset: number; angle: number } {
  return { offset: r * Math.cos(slant), angle: (r * Math.sin(slant)) / layout.radius }
}

/** A predecessor pointer: inside the ring, nearly straight. */
export function predecessorCurve(layout: RingLayout, from: number, to: number, rFrom: number, rTo: number): Curve {
  return between(layout, from, to, rFrom + 2, rTo + 6 * layout.zoom, 0.22)
}

/** A finger: a chord of the ring, between the predecessors' pointers and the messages. */
export function fingerCurve(layout: RingLayout, from: number, to: number, rFrom: number, rTo: number): Curve {
  return between(layout, from, to, rFrom + 2, rTo + 4 * layout.zoom, 0.34)
}

/** How deep inside the ring messages travel; the next depth is taken where a capsule would cover something. */
export const DEPTHS = [0.72, 0.9, 1.1, 1.3] as const

/** The way of a message: deepest inside. A message to oneself makes a loop towards the centre. */
export function messageCurve(
  layout: RingLayout,
  from: number,
  to: number,
  rFrom: number,
  rTo: number,
  depth: number = DEPTHS[0],
): Curve {
  if (from !== to) return between(layout, from, to, rFrom + 2, rTo + 6 * layout.zoom, depth)
  const angle = angleOf(layout, from)
  const { radius, home = radius } = layout
  const half = (0.06 * home) / radius
  return {
    from: polar(layout, angle - half, -rFrom),
    control: polar(layout, angle, -home * (depth + 0.18)),
    to: polar(layout, angle + half, -rTo - 4 * layout.zoom),
  }
}

/**
 * A curve between two nodes whose middle is pulled towards the centre by `depth` (0: straight, 1: to it). Where the
 * centre is far away, a short one is not pulled further than on the whole ring: it would be a spike.
 */
function between(layout: RingLayout, a: number, b: number, cutFrom: number, cutTo: number, depth: number): Curve {
  const from = pointOf(layout, a)
  const to = pointOf(layout, b)
  const { centre, radius, home = radius } = layout
  const most = Math.min(1, Math.max(home, distance(from, to)) / radius)
  const control = lerp(lerp(from, to, 0.5), centre, depth * most)
  return { from: shortOf(control, from, cutFrom), control, to: shortOf(control, to, cutTo) }
}
