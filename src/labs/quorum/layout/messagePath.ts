import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import {
  type BezierCurve,
  clamp,
  interpolatePoints,
  type Point,
  pointBeforeEndOfLine,
} from '../../../scene/graphics/geometry.ts'
import type { ClientBoxBounds, QuorumStageLayout } from './stageLayout.ts'

/**
 * Returns the path of a message from its sender to its receiver: between a client and a replica, or between two
 * replicas.
 */
export function quorumMessagePath(
  from: QuorumNodeName,
  to: QuorumNodeName,
  layout: QuorumStageLayout,
): BezierCurve | undefined {
  const { positions, boxes } = layout
  const [start, end] = [positions.get(from), positions.get(to)]
  if (start !== undefined && end !== undefined) return arcBetween(start, end, layout)
  const fromClient = boxes.has(from)
  const box = boxes.get(fromClient ? from : to)
  const replica = start ?? end
  if (box === undefined || replica === undefined) return undefined
  const clientPoint = clientAnchor(box, replica)
  const replicaPoint = replicaAnchor(replica, clientPoint, layout)
  const [first, last] = fromClient ? [clientPoint, replicaPoint] : [replicaPoint, clientPoint]
  return { from: first, control: interpolatePoints(first, last, 0.5), to: last }
}

/**
 * `least` is the height of an arc between neighboring replicas. `each` is added for every replica that an arc skips.
 */
const RISE = { least: 46, each: 22 } as const

/** Half the height of a message's label, including its margin. */
const CAPSULE = 17

/**
 * Returns the path of a message between two replicas: an arc above the row. An arc from right to left is flatter, so
 * that arcs in both directions stay visible.
 */
function arcBetween(from: Point, to: Point, { radius, spacing, clientGap, zoom }: QuorumStageLayout): BezierCurve {
  const [right, distanceX] = [to.x >= from.x, Math.abs(to.x - from.x)]
  const lean = 0.6 * radius * (right ? 1 : -1)
  const top = 0.86 * radius
  const between = Math.max(0, distanceX / spacing - 1)
  // Keep the arc and the message's label below the client boxes.
  const maxRise = Math.max(4, 2 * (clientGap - CAPSULE * zoom))
  const rise = Math.min(maxRise, (RISE.least + RISE.each * between + (right ? 24 : 0)) * zoom)
  return {
    from: { x: from.x + lean, y: from.y - top },
    control: { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 - radius - rise },
    to: { x: to.x - lean, y: to.y - top },
  }
}

/** Returns the point at which a path meets a replica. A path from below ends under the replica's name. */
function replicaAnchor(replica: Point, clientPoint: Point, { radius, below, zoom }: QuorumStageLayout): Point {
  if (clientPoint.y < replica.y) return pointBeforeEndOfLine(clientPoint, replica, radius + 4 * zoom)
  const under = { x: replica.x, y: replica.y + radius + below }
  return pointBeforeEndOfLine(clientPoint, under, 2 * zoom)
}

/**
 * Returns the point at which a path leaves a client's box: on the edge that faces the replicas, shifted toward the
 * target.
 */
function clientAnchor({ at, width, height }: ClientBoxBounds, towards: Point): Point {
  const side = Math.sign(towards.y - at.y) || 1
  const maxOffset = width / 2 - 18
  const x = at.x + clamp((towards.x - at.x) * 0.42, -maxOffset, maxOffset)
  return { x, y: at.y + (side * height) / 2 }
}
