import { distance, formatSvgPoint, type Point } from './geometry.ts'
import { type RingLayout, ringAngleAtId, ringArcSvgPath, ringPointAtAngle, ringPointAtId } from './ringGeometry.ts'

/** Marks the position that a moved node would have on a ring that is drawn to scale. */
export interface TruePositionTick {
  readonly id: number
  readonly ends: readonly [inner: Point, outer: Point]
  readonly path: string
  /** The SVG path along the ring between the tick and its node. */
  readonly leaderPath: string
}

/** The length of a tick on each side of the ring, and beyond a node that covers it. */
const TICK_LENGTH = { besideRing: 10, beyondNode: 6 } as const

/** Returns a tick for each node whose circle no longer covers its true position. */
export function layOutTruePositionTicks(
  layout: RingLayout,
  nodes: readonly { readonly id: number; readonly radius: number }[],
): TruePositionTick[] {
  if (layout.spread === undefined) return []
  const circles = nodes.map((node) => ({ ...node, at: ringPointAtId(layout, node.id) }))
  return circles.flatMap(({ id, at, radius }): TruePositionTick[] => {
    const [angle, drawnAngle] = [(2 * Math.PI * id) / layout.size, ringAngleAtId(layout, id)]
    const onRing = ringPointAtAngle(layout, angle)
    if (distance(at, onRing) <= radius) return []
    const covered = circles.map((other) => Math.sqrt(Math.max(0, other.radius ** 2 - distance(other.at, onRing) ** 2)))
    const length = Math.max(TICK_LENGTH.besideRing, Math.max(...covered) + TICK_LENGTH.beyondNode)
    const ends = [ringPointAtAngle(layout, angle, -length), ringPointAtAngle(layout, angle, length)] as const
    const leaderPath = ringArcSvgPath(layout, Math.min(angle, drawnAngle), Math.abs(angle - drawnAngle))
    return [{ id, ends, path: `M${ends.map(formatSvgPoint).join('L')}`, leaderPath }]
  })
}
