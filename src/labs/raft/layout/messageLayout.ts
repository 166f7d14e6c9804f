import type { Address } from '../../../engine/kernel/role.ts'
import { areSeparatedByPartition } from '../../../engine/network/partition.ts'
import { formatRaftMessageLabel } from '../../../protocols/raft/labels.ts'
import type { RaftMessage } from '../../../protocols/raft/state.ts'
import {
  type BezierCurve,
  curveSection,
  distance,
  interpolatePoints,
  type Point,
  pointBeforeEndOfLine,
  pointOnCurve,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  placeMessages,
  showsLostIconBeforeLabel,
} from '../../../scene/graphics/messagePlacement.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import type { RaftViewModel } from '../model/raftViewModel.ts'
import { layOutRaftPartition } from './partitionLayout.ts'
import type { RaftLayout, RaftNodePositionAndSize } from './raftLayout.ts'

/**
 * The bends to try for a message's path, in order of preference. Each is a distance in pixels: positive bends to the
 * right, and negative to the left. Paths are bent so that a request and its reply do not overlap.
 */
const CURVE_OFFSETS = [14, 44, -44, 80, -80, 120, -120]
const PROBES = [0.15, 0.3, 0.4, 0.5, 0.6, 0.7, 0.85]
const MAX_LABELED_MESSAGES = 4

function findMessagePath({ nodes, x: { heads } }: RaftLayout, sender: Address, receiver: Address): BezierCurve {
  const ends = [nodes.get(sender), nodes.get(receiver)] as [RaftNodePositionAndSize, RaftNodePositionAndSize]
  // A client's box is wide. Its messages start and end at the left end of the box, to keep them away from the logs.
  const [a, b] = ends.map((box) => ({ ...box, x: box.x - box.width / 2 + box.radius })) as [
    RaftNodePositionAndSize,
    RaftNodePositionAndSize,
  ]
  const others = [...nodes.values()].filter((box) => !ends.includes(box))
  const [middle, length] = [interpolatePoints(a, b, 0.5), distance(a, b) || 1]
  const paths = CURVE_OFFSETS.map((bow) => {
    const control = { x: middle.x - (bow * (b.y - a.y)) / length, y: middle.y + (bow * (b.x - a.x)) / length }
    return {
      from: pointBeforeEndOfLine(control, a, a.radius + 5),
      control,
      to: pointBeforeEndOfLine(control, b, b.radius + 7),
    }
  })
  const isFree = (at: Point) => at.x > 0 && at.x < heads && others.every((box) => distance(box, at) > box.radius + 8)
  return paths.find((path) => PROBES.every((t) => isFree(pointOnCurve(path, t)))) ?? (paths[0] as BezierCurve)
}

/** Truncates a path at the last of the given horizontal lines that it crosses. */
function truncateAtLines(lines: readonly number[], path: BezierCurve): BezierCurve {
  const parts = lines.map((y) => (y - path.from.y) / (path.to.y - path.from.y)).filter((t) => t > 0 && t < 1)
  return parts.length > 0 ? curveSection(path, 0, Math.max(...parts)) : path
}

/**
 * Lays out the messages in flight, the most important last. A heartbeat is drawn as a dot without a label, unless the
 * narration mentions it or it is arriving.
 */
export function layOutRaftMessages(
  { frame }: RaftViewModel,
  layout: RaftLayout,
  showsHeartbeats: boolean,
): MessageDrawingModel[] {
  const { lines } = layOutRaftPartition(frame.networkPartition, layout)
  const routes = visibleMessages(frame).flatMap(({ record, look }): MessageWithCandidatePositions[] => {
    const { from, to } = record
    const message = record.message as RaftMessage
    const small = 'isBeat' in message && message.isBeat && look.tone !== 'told' && !look.arrives
    if (small && !showsHeartbeats) return []
    const isPartitioned = showsLostIconBeforeLabel(look) && areSeparatedByPartition(frame.networkPartition, from, to)
    const path = truncateAtLines(isPartitioned ? lines : [], findMessagePath(layout, from, to))
    return [
      {
        record,
        look,
        small,
        label: formatRaftMessageLabel(message),
        candidates: () => candidatePositionsAlongPaths([path]),
      },
    ]
  })
  return placeMessages(routes, {
    obstacles: [...layout.nodes.values()].map((node) => rectCenteredAt(node, 1.6 * node.radius)),
    area: { left: -10, right: layout.x.heads + 2 },
    maxLabels: layout.isNarrow ? 1 : MAX_LABELED_MESSAGES,
    maxLabelLength: 24,
  })
}
