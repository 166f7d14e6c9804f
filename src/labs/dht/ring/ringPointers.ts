import { range } from 'd3-array'
import { curveBasis, line } from 'd3-shape'
import {
  type BezierCurve,
  clamp,
  distance,
  interpolatePoints,
  type Point,
  pointBeforeEndOfLine,
  pointOnCurve,
  roundToTenth,
} from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import {
  clockwiseAngle,
  pointAroundOrigin,
  ringAngleAtId,
  ringPointAtAngle,
  ringPointAtId,
} from '../../../scene/graphics/ringGeometry.ts'

/** The distance that a pointer keeps from the edges of the figure. */
const LINE_MARGIN = { side: 11, topOrBottom: 8 } as const

const smoothLine = line<Point>(
  (p) => roundToTenth(p.x),
  (p) => roundToTenth(p.y),
).curve(curveBasis)

/** Returns the SVG path of a smooth line along the points. */
export const smoothPathThrough = (points: readonly Point[]): string => smoothLine(points) ?? ''

/**
 * Returns the points along a successor pointer: a clockwise arc outside the ring, higher for longer distances. A node's
 * pointer to itself is a small loop.
 *
 * @param isNested whether a longer pointer to the same node passes above this pointer, which then stays low.
 */
export function successorPointerPoints(
  layout: RingLayout,
  from: number,
  to: number,
  rFrom: number,
  rTo: number,
  isNested = false,
): Point[] {
  if (from === to) return SAMPLE_POSITIONS.map((t) => pointOnCurve(selfLoop(layout, from, rFrom), t))
  const { start, sweep, offsetAt } = successorArrowGeometry(layout, from, to, rFrom, rTo, isNested)
  return SAMPLE_POSITIONS.map((t) => ringPointAtAngle(layout, start + sweep * t, offsetAt(t)))
}

/** On a ring with a smaller radius, the successor arrows are lower in proportion. */
const RADIUS_FOR_FULL_HEIGHT = 220
/** Between close nodes, a lower arc would be hardly longer than its arrowhead. */
const MIN_ARC_HEIGHT = 14

/** A successor arrow is drawn as a smooth line through these positions along its arc, from 0 (start) to 1 (end). */
const SAMPLE_POSITIONS = range(41).map((i) => i / 40)

/**
 * Returns the arc of a successor pointer to another node: its start angle, its clockwise sweep, and its distance from
 * the ring at each position in 0..1.
 */
function successorArrowGeometry(
  layout: RingLayout,
  from: number,
  to: number,
  rFrom: number,
  rTo: number,
  isNested: boolean,
) {
  const span = clockwiseAngle(layout, from, to)
  // The pointer's length in eighths of the ring, up to 2.
  const reach = Math.min(span / (Math.PI / 4), isNested ? 0.25 : 2)
  // A long pointer arrives at a steeper angle than a short pointer, so that their ends do not coincide.
  // A very long arc, or an arc near the figure's edge, is too flat for that. Its arrowhead would point past the node.
  const spaceAt = (t: number) => distanceFromRingToFigureEdge(layout, ringAngleAtId(layout, from) + span * t)
  const space = Math.min(...[0.2, 0.4, 0.6, 0.8, 1].map(spaceAt))
  const flatness = clamp(Math.max(span / (Math.PI / 8) - 3.6, 2.5 - space / rTo), 0, 1)
  const slant = Math.PI * Math.min(isNested ? 0.5 : 0.35, 0.46 - (0.18 - 0.11 * flatness) * reach)
  const leave = onCircle(layout, rFrom + 1, Math.PI * 0.2, span / 3)
  const meet = onCircle(layout, rTo + 6, slant, span / 3)
  const start = ringAngleAtId(layout, from) + leave.angle
  const sweep = span - leave.angle - meet.angle
  const endsAt = (t: number) => (1 - t) * leave.offset + t * meet.offset
  // If part of the arc would leave the figure, lower the whole arc. Lowering only that part would make the arc
  // lopsided.
  const height = SAMPLE_POSITIONS.reduce(
    (min, t) => {
      const shape = arcShape(t)
      const space = Math.max(0, distanceFromRingToFigureEdge(layout, start + sweep * t) - endsAt(t))
      return shape < 0.5 ? min : Math.min(min, endsAt(t) + space / shape)
    },
    Math.max(rFrom, rTo) +
      Math.max(isNested ? 0 : MIN_ARC_HEIGHT, (6 + 30 * reach) * Math.min(1, layout.radius / RADIUS_FOR_FULL_HEIGHT)),
  )
  // The steep ends of the arc did not limit its height, so they may still reach the edge.
  const offsetAt = (t: number) =>
    Math.min(endsAt(t) + (height - endsAt(t)) * arcShape(t), distanceFromRingToFigureEdge(layout, start + sweep * t))
  return { start, sweep, offsetAt }
}

/**
 * The offsets of a self-loop's Bézier control points from its node. `outside` is measured away
 * from the ring's center, and `beside` along the ring.
 */
const LOOP = { outside: 46, beside: 34 } as const

/** Returns a node's pointer to itself: a small clockwise loop outside the ring, next to the node's label. */
function selfLoop(layout: RingLayout, id: number, r: number): BezierCurve {
  const angle = ringAngleAtId(layout, id)
  const leave = onCircle(layout, r + 1, Math.PI * 0.2)
  const meet = onCircle(layout, r + 3, Math.PI * 0.2)
  const height = r + LOOP.outside
  // Limit the height of the control points so that the loop stays inside the figure. A cubic Bézier curve rises only
  // 3/4 of the way to its control points, so they may be 4/3 as high as the free space.
  const max = (4 * distanceFromRingToFigureEdge(layout, angle) - leave.offset) / 3
  const control = clamp(height, r, max)
  const beside = LOOP.beside / layout.radius
  return {
    from: ringPointAtAngle(layout, angle - leave.angle, leave.offset),
    control: ringPointAtAngle(layout, angle - beside, control),
    control2: ringPointAtAngle(layout, angle + beside, control),
    to: ringPointAtAngle(layout, angle + meet.angle, meet.offset),
  }
}

/** Returns the distance from the ring to the edge of its bounds at `angle` (clockwise from the top). */
export function distanceFromRingToFigureEdge(
  { centre, radius, bounds, unzoomedRadius }: RingLayout,
  angle: number,
): number {
  // A ring that the user has zoomed into extends beyond its bounds anyway.
  if (bounds === undefined || unzoomedRadius !== undefined) return Number.POSITIVE_INFINITY
  const { x, y } = pointAroundOrigin(angle, 1)
  const toSide = (x > 0 ? bounds.right - centre.x : centre.x - bounds.left) - LINE_MARGIN.side
  const toTopOrBottom = (y > 0 ? bounds.bottom - centre.y : centre.y - bounds.top) - LINE_MARGIN.topOrBottom
  return Math.min(toSide / Math.abs(x), toTopOrBottom / Math.abs(y)) - radius
}

/** Returns a pointer's height at position `t`, as a fraction of its height in the middle. */
function arcShape(t: number): number {
  return Math.sin(Math.PI * t) ** 0.75
}

/**
 * Returns the radial and angular offset of a point that is `r` from a node, at the angle `slant` from the
 * outward direction. A point beyond `maxAngle` moves outward around the node, so that the node does not hide it.
 */
function onCircle(layout: RingLayout, r: number, slant: number, maxAngle = Math.PI): { offset: number; angle: number } {
  const along = Math.min(r * Math.sin(slant), maxAngle * layout.radius)
  return { offset: Math.sqrt(r ** 2 - along ** 2), angle: along / layout.radius }
}

/** Between close nodes, the control point of a predecessor pointer lies at least this far beyond their circles. */
const MIN_PREDECESSOR_BULGE = 26

/** Returns the curve of a predecessor pointer, which runs inside the ring and is nearly straight. */
export function predecessorArrowCurve(
  layout: RingLayout,
  from: number,
  to: number,
  rFrom: number,
  rTo: number,
): BezierCurve {
  const isClose = distance(ringPointAtId(layout, from), ringPointAtId(layout, to)) < 2 * (rFrom + rTo)
  const depth = Math.max(0.22, isClose ? (rTo + MIN_PREDECESSOR_BULGE) / layout.radius : 0)
  return curveBetween(layout, from, to, rFrom + 2, rTo + 6, depth)
}

/**
 * Returns the curve of a finger. A shorter curve bends more toward the center, so the curves that meet at one node fan
 * out without crossing.
 *
 * @param bend an additional bulge to the right of the direction of travel, as a fraction of the curve's length.
 */
export function curveAcrossRing(
  layout: RingLayout,
  a: number,
  b: number,
  rFrom: number,
  rTo: number,
  bend = 0,
): BezierCurve {
  const bulge = bend + 0.9 * (0.5 - clockwiseAngle(layout, a, b) / (2 * Math.PI))
  const [from, to] = [ringPointAtId(layout, a), ringPointAtId(layout, b)]
  const middle = interpolatePoints(from, to, 0.5)
  const control = { x: middle.x - bulge * (to.y - from.y), y: middle.y + bulge * (to.x - from.x) }
  return {
    from: pointBeforeEndOfLine(control, from, rFrom + 2),
    control,
    to: pointBeforeEndOfLine(control, to, rTo + 6),
  }
}

const LONG_HOP_BEND = -0.16

/**
 * Returns the curve of a lookup's hop. A long hop bends to the side, so that its arrowhead stays clear of the arrows
 * that leave the next node.
 */
export function hopCurveAcrossRing(layout: RingLayout, a: number, b: number, rFrom: number, rTo: number): BezierCurve {
  const finger = curveAcrossRing(layout, a, b, rFrom, rTo)
  const isLong = layout.unzoomedRadius === undefined && distance(finger.from, finger.to) > layout.radius
  return isLong ? curveAcrossRing(layout, a, b, rFrom, rTo, LONG_HOP_BEND) : finger
}

/**
 * How far a message's path may curve toward the center of the ring, in order of preference. The next value is tried if
 * the message's label would overlap another shape.
 */
export const RING_MESSAGE_CURVATURES = [0.6, 0.72, 0.9, 1.1, 1.3] as const

/**
 * Returns the path of a message, which runs deeper inside the ring than any pointer. A node's message to itself loops
 * toward the center.
 */
export function ringMessageCurve(
  layout: RingLayout,
  from: number,
  to: number,
  rFrom: number,
  rTo: number,
  depth: number = RING_MESSAGE_CURVATURES[1],
): BezierCurve {
  if (from !== to) return curveBetween(layout, from, to, rFrom + 2, rTo + 6, depth)
  const angle = ringAngleAtId(layout, from)
  const { radius, unzoomedRadius = radius } = layout
  const half = (0.06 * unzoomedRadius) / radius
  return {
    from: ringPointAtAngle(layout, angle - half, -rFrom),
    control: ringPointAtAngle(layout, angle, -unzoomedRadius * (depth + 0.18)),
    to: ringPointAtAngle(layout, angle + half, -rTo - 4),
  }
}

/**
 * Returns a curve between two nodes. `depth` says how far its control point is pulled toward the ring's center: 0 gives
 * a straight line, and 1 puts the point at the center.
 *
 * When the user zooms in, `depth` is reduced for nearby nodes, because a short, deep curve would look like a spike.
 */
function curveBetween(
  layout: RingLayout,
  a: number,
  b: number,
  cutFrom: number,
  cutTo: number,
  depth: number,
): BezierCurve {
  const from = ringPointAtId(layout, a)
  const to = ringPointAtId(layout, b)
  const { centre, radius, unzoomedRadius = radius } = layout
  const depthScale = Math.min(1, Math.max(unzoomedRadius, distance(from, to)) / radius)
  const control = interpolatePoints(interpolatePoints(from, to, 0.5), centre, depth * depthScale)
  return {
    from: pointBeforeEndOfLine(control, from, cutFrom),
    control,
    to: pointBeforeEndOfLine(control, to, cutTo),
  }
}
