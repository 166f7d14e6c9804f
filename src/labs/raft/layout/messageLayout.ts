import type { Address } from '../../../engine/kernel/role.ts'
import { partitionSeparates } from '../../../engine/network/partition.ts'
import { raftMessageLabel } from '../../../protocols/raft/labels.ts'
import type { RaftMessage } from '../../../protocols/raft/state.ts'
import { MESSAGE_CAPSULE_SIZE, placeCapsules } from '../../../scene/graphics/capsulePlacement.ts'
import { fitText } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  curveSection,
  distance,
  lerp,
  type Point,
  pointBeforeEnd,
  pointOnCurve,
} from '../../../scene/graphics/geometry.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import type { RaftViewModel } from '../model/raftViewModel.ts'
import { layOutRaftPartition } from './partitionLayout.ts'
import type { RaftLayout, RaftNodeBox } from './raftLayout.ts'

/** How far a path may curve to its right, in order of preference. The curve keeps a request and its reply apart. */
const CURVE_OFFSETS = [14, 44, -44, 80, -80, 120, -120]
const PROBES = [0.15, 0.3, 0.4, 0.5, 0.6, 0.7, 0.85]
const MAX_LABELED_MESSAGES = 4

function findMessagePath({ nodes, x: { heads } }: RaftLayout, sender: Address, receiver: Address): BezierCurve {
  const ends = [nodes.get(sender), nodes.get(receiver)] as [RaftNodeBox, RaftNodeBox]
  // Messages connect to the left end of a client, away from the logs.
  const [a, b] = ends.map((box) => ({ ...box, x: box.x - box.width / 2 + box.radius })) as [RaftNodeBox, RaftNodeBox]
  const others = [...nodes.values()].filter((box) => !ends.includes(box))
  const [middle, length] = [lerp(a, b, 0.5), distance(a, b) || 1]
  const paths = CURVE_OFFSETS.map((bow) => {
    const control = { x: middle.x - (bow * (b.y - a.y)) / length, y: middle.y + (bow * (b.x - a.x)) / length }
    return { from: pointBeforeEnd(control, a, a.radius + 5), control, to: pointBeforeEnd(control, b, b.radius + 7) }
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
 * Lays out the in-flight messages, the most important last. A heartbeat is drawn as a dot unless it is the subject of
 * the step.
 */
export function layOutRaftMessages(
  { frame }: RaftViewModel,
  layout: RaftLayout,
  showsHeartbeats: boolean,
): DrawnMessage[] {
  const { lines } = layOutRaftPartition(frame.networkPartition, layout)
  const shown = visibleMessages(frame)
    .map(({ record: { id, from, to, message }, look }) => {
      const sent = message as RaftMessage
      const text = fitText(raftMessageLabel(sent), 180, 15)
      const isQuiet = 'isBeat' in sent && sent.isBeat && look.tone !== 'told' && !look.arrives
      return {
        ...look,
        id,
        isQuiet,
        label: text,
        width: text.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding,
        curve: truncateAtLines(
          look.tone === 'lost' && !look.lostAtReceiver && partitionSeparates(frame.networkPartition, from, to)
            ? lines
            : [],
          findMessagePath(layout, from, to),
        ),
      }
    })
    .filter(({ isQuiet }) => showsHeartbeats || !isQuiet)
    .sort(byMessageImportance)
  const labeled = shown.filter(({ isQuiet }) => !isQuiet).slice(0, layout.isNarrow ? 1 : MAX_LABELED_MESSAGES)
  const places = placeCapsules(
    labeled.map(({ width, curve, tone }) => ({
      width: width + (tone === 'lost' ? 18 : 0),
      curveAt: () => curve,
    })),
    {
      height: MESSAGE_CAPSULE_SIZE.height,
      nodes: [...layout.nodes.values()].map((at) => ({ at, radius: at.radius * 0.8 })),
      neverCovers: true,
    },
  )
  const capsules = labeled.flatMap(({ id, width, curve }, i) => {
    const { rest = 0.5, small } = places[i] ?? {}
    const at = pointOnCurve(curve, rest)
    return small || at.x - width / 2 < -8 || at.x + width / 2 > layout.x.heads ? [] : [{ id, width, rest, at }]
  })
  const isOpen = ({ x, y }: Point) =>
    capsules.every(
      ({ at, width }) => Math.abs(x - at.x) > width / 2 + 8 || Math.abs(y - at.y) > MESSAGE_CAPSULE_SIZE.height / 2 + 8,
    )
  return shown
    .map((item) => {
      const own = capsules.find(({ id }) => id === item.id)
      return {
        ...item,
        small: own === undefined,
        rest: own?.rest ?? [0.5, 0.7, 0.3, 0.85].find((t) => isOpen(pointOnCurve(item.curve, t))) ?? 0.1,
      }
    })
    .reverse()
}

export function transformMessageToScreen(message: DrawnMessage, corner: Point, zoom: number): DrawnMessage {
  const place = ({ x, y }: Point) => ({ x: corner.x + x * zoom, y: corner.y + y * zoom })
  const { from, control, to } = message.curve
  return {
    ...message,
    width: message.width * zoom,
    curve: { from: place(from), control: place(control), to: place(to) },
  }
}
