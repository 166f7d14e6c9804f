import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Address } from '../../../engine/kernel/role.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import { type BezierCurve, clamp, interpolatePoints, type Point } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import { getAgentCellBox } from '../components/agent-map/grid.ts'
import { formatShortMesosMessage } from '../text.ts'
import type { MesosFrame } from '../typedRun.ts'
import type { MesosStageLayout } from './stageLayout.ts'

/**
 * The positions at which a message in flight may be drawn, as fractions of its path from sender to receiver. The first
 * unoccupied position is used. `capsule` applies to messages with a label, and `dot` to messages without a label.
 */
const REST_POSITIONS = { capsule: [0.5, 0.7, 0.3, 0.8, 0.2], dot: [0.5, 0.86, 0.14, 0.72, 0.28] } as const
/**
 * A message drawn as a dot moves sideways if another message's label blocks its path. It moves `step` pixels at a time,
 * at most `maxSteps` times.
 */
const SIDE_OFFSET = { step: 16, maxSteps: 8 } as const

/** Messages that only keep the cluster running, such as heartbeats. They are drawn as dots without a label. */
const ROUTINE_MESSAGES = new Set<MesosMessage['kind']>([
  'report',
  'agentRegistered',
  'frameworkRegistered',
  'acknowledge',
  'suppress',
  'heartbeat',
  'alive',
  'registry',
])

/**
 * The maximum number of characters in the label of a message in the figure. The message list next to the figure shows
 * the full label.
 */
const MAX_LABEL_LENGTH = { wide: 20, narrow: 14 } as const

/**
 * In a large cluster, messages to and from agents are hidden if there are more than this, because they would cover the
 * agents.
 */
const MAX_AGENT_MESSAGES = 12

function involvesAgent({ from, to }: MessageRecord, frame: MesosFrame): boolean {
  return [from, to].some((address) => frame.state(address)?.role === 'agent')
}

/** Returns the number of messages in flight to and from agents if there are too many to draw, and 0 otherwise. */
export function countHiddenAgentMessages(frame: MesosFrame, layout: MesosStageLayout): number {
  const count = layout.large ? 0 : frame.inFlight.filter((record) => involvesAgent(record, frame)).length
  return count > MAX_AGENT_MESSAGES ? count : 0
}

/**
 * Lays out the messages in flight. A message normally has a label. It is drawn as a dot if it is unimportant (such as a
 * heartbeat), if the cluster is large, or if its label does not fit.
 *
 * @param offerCards The messages to leave out, because they are drawn as offer cards.
 */
export function layOutMesosMessages(
  frame: MesosFrame,
  layout: MesosStageLayout,
  offerCards: ReadonlySet<MessageId | undefined>,
): MessageDrawingModel[] {
  const shown = visibleMessages(frame)
  const isBurst =
    !layout.large &&
    shown.filter(({ record, look }) => look.tone !== 'waiting' && involvesAgent(record, frame)).length >
      MAX_AGENT_MESSAGES
  const routes = shown.flatMap(({ record, look }): MessageWithCandidatePositions[] => {
    // If the cluster is so large that agents are drawn as squares, show only the messages that the current step
    // involves.
    const isHidden =
      offerCards.has(record.id) ||
      (layout.map !== undefined && look.tone === 'waiting') ||
      (isBurst && involvesAgent(record, frame))
    const path = isHidden ? undefined : getMessagePath(record.from, record.to, layout)
    if (path === undefined) return []
    const message = record.message as MesosMessage
    // While an offer card is visible, draw a framework's registration as a dot, so that it does not distract from the
    // offer. The exception is a registration that the narration mentions.
    const isMinor = offerCards.size > 0 && look.tone !== 'told' && message.kind === 'registerFramework'
    const isShort = Math.abs(path.to.y - path.from.y) < (MESSAGE_LABEL_DIMENSIONS.height + 4) * layout.zoom
    const candidates = (isDot: boolean) =>
      isDot
        ? candidatePositionsAlongPaths(getOffsetPaths(record, path, layout), REST_POSITIONS.dot)
        : candidatePositionsAlongPaths([path], isShort ? [0.5] : REST_POSITIONS.capsule)
    const small = !layout.large || isRoutine(message) || isMinor
    const obstacles = isShort ? [] : [...layout.frameworks.values(), layout.master]
    return [{ record, look, label: formatShortMesosMessage(message), small, candidates, obstacles }]
  })
  return placeMessages(routes, {
    zoom: layout.zoom,
    maxLabelLength: MAX_LABEL_LENGTH[layout.narrow ? 'narrow' : 'wide'],
  })
}

function isRoutine(message: MesosMessage): boolean {
  return ROUTINE_MESSAGES.has(message.kind) || (message.kind === 'statusUpdate' && message.update.state === 'running')
}

/**
 * Returns the direct path of a message, followed by alternative paths that are shifted to the left and to the right.
 */
function getOffsetPaths({ from, to }: MessageRecord, leg: BezierCurve, layout: MesosStageLayout): BezierCurve[] {
  const paths = [leg]
  for (let i = 1; i <= SIDE_OFFSET.maxSteps; i++) {
    for (const side of [1, -1]) {
      const path = getMessagePath(from, to, layout, side * i * SIDE_OFFSET.step * layout.zoom)
      if (path !== undefined) paths.push(path)
    }
  }
  return paths
}

/** Returns the straight path between the master and a framework or an agent, shifted sideways by `offset` pixels. */
function getMessagePath(from: Address, to: Address, layout: MesosStageLayout, offset = 0): BezierCurve | undefined {
  const toMaster = getEndpoints(String(from), layout, offset)
  const ends = toMaster ?? getEndpoints(String(to), layout, offset)
  if (ends === undefined) return undefined
  const isDown = toMaster === undefined
  const [start, end] = isDown ? [ends.master, ends.other] : [ends.other, ends.master]
  return { from: start, control: interpolatePoints(start, end, 0.5), to: end }
}

function getEndpoints(
  name: string,
  { frameworks, agents, map, master, zoom }: MesosStageLayout,
  offset: number,
): { master: Point; other: Point } | undefined {
  const box = frameworks.get(name)
  const inside = (x: number) => clamp(x, master.x + 36 * zoom, master.x + master.width - 36 * zoom)
  if (box !== undefined) {
    // Start at the point of the framework's box that is closest to the master, so that the message avoids the offer
    // cards.
    const middle = box.x + box.width / 2
    const above = (x: number) => clamp(x, box.x + 24 * zoom, box.x + box.width - 24 * zoom)
    const x = above(inside(middle))
    return { master: { x: inside(x + offset), y: master.y }, other: { x: above(x + offset), y: box.y + box.height } }
  }
  const square = map?.indexOf.get(name)
  if (map !== undefined && square !== undefined) {
    const { x, y, width } = getAgentCellBox(map.grid, square)
    const middle = x + width / 2
    return { master: { x: inside(middle), y: master.y + master.height }, other: { x: middle, y } }
  }
  const agent = agents.find((agent) => agent.name === name)
  if (agent === undefined) return undefined
  const { frame, port } = agent
  const x = clamp(port.x + offset, frame.x, frame.x + frame.width)
  return { master: { x: inside(port.x + offset), y: master.y + master.height }, other: { x, y: port.y } }
}
