import { least } from 'd3-array'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { findByName } from '../../../engine/text/collections.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import type { TaskLaunch } from '../../../protocols/mesos/state.ts'
import {
  type BezierCurve,
  clamp,
  isRectClearOfObstacles,
  type Point,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  convertMessagesToScreenPixels,
  getMessageRectBetweenSteps,
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  messageLabelWidth,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import type { MessageTravelPath } from '../../../scene/graphics/travelPath.ts'
import type { VisibleMessage } from '../../../scene/visibleMessages.ts'
import type { FrameworkStylesByName } from '../model/frameworkStyle.ts'
import { isRoutineMesosMessage } from '../model/mainMoves.ts'
import { listShortMesosMessageLabels } from '../text.ts'
import type { MesosFrame } from '../typedRun.ts'
import type { MesosStageLayout } from './stageLayout.ts'
import type { TaskCardShape } from './taskCards.ts'

/** The places for a message, as fractions of its path from sender to receiver. The first free place is used. */
const REST_POSITIONS = [0.5, 0.75, 0.25]
/** If a path is occupied, a message takes a parallel path at one of these distances. */
const PATH_OFFSETS = [0, 34, -34, 17, -17, 68, -68]

/** In a large cluster, messages to and from agents are counted instead of drawn if there are more than this. */
const MAX_AGENT_MESSAGES = 12

function involvesAgent({ from, to }: MessageRecord, frame: MesosFrame): boolean {
  return [from, to].some((address) => frame.state(address)?.role === 'agent')
}

/** Returns the number of messages in flight to and from agents if there are too many to draw, and 0 otherwise. */
export function countHiddenAgentMessages(
  frame: MesosFrame,
  visible: readonly VisibleMessage[],
  layout: MesosStageLayout,
): number {
  const count = layout.hasRows ? 0 : visible.filter(({ record }) => involvesAgent(record, frame)).length
  return count > MAX_AGENT_MESSAGES ? count : 0
}

/**
 * Lays out the messages in flight, in screen pixels. A message has a label only if it matters for the current step and
 * the label fits between the cards. A message that carries a task is a dot at the edge of the task's card.
 */
export function layOutMesosMessages(
  frame: MesosFrame,
  visible: readonly VisibleMessage[],
  layout: MesosStageLayout,
  taskCards: readonly TaskCardShape[],
  identities: FrameworkStylesByName,
): MessageDrawingModel<MessageTravelPath>[] {
  const { master, frameworks, agents, area } = layout
  const hidesAgentMessages = countHiddenAgentMessages(frame, visible, layout) > 0
  // The message that arrives next gets a label only if the sentence mentions no other message.
  const labeledTone = visible.some(({ look }) => look.tone === 'told') ? 'told' : 'next'
  const routes = visible.flatMap(({ record, look }): MessageWithCandidatePositions[] => {
    if (hidesAgentMessages && involvesAgent(record, frame)) return []
    const paths = PATH_OFFSETS.flatMap((offset) => getMessagePath(frame, record, layout, offset) ?? [])
    const [path] = paths
    if (path === undefined) return []
    const message = record.message as MesosMessage
    const labels = listShortMesosMessageLabels(message, identities, frame)
    // A label must leave both ends of its arrow visible.
    const label = labels.find((text) => messageLabelWidth(text) + 44 < Math.abs(path.to.x - path.from.x))
    const content = { record, look, label: label ?? (labels.at(-1) as string) }
    const card = taskCards.find(({ launches }) => launches.some((one) => one.isForwarded && one.record === record))
    if (card) {
      const y = card.place.middle
      const toCard = curveBetweenColumns({ x: master.x, y }, { x: card.box.x + card.box.width, y })
      const candidates = () => candidatePositionsAlongPaths([toCard], [1, 0.5, 0])
      return [{ ...content, look: { ...look, isFeatured: undefined }, small: true, candidates }]
    }
    const small = look.tone !== 'lost' && (look.tone !== labeledTone || isRoutineMesosMessage(message))
    return [{ ...content, small, candidates: () => candidatePositionsAlongPaths(paths, REST_POSITIONS) }]
  })
  const obstacles = [master, ...frameworks.values(), ...[...agents, ...taskCards].map(({ box }) => box)]
  const placed = placeMessages(routes, {
    obstacles: layout.hasRows ? obstacles : [...obstacles, layout.agentArea],
    area: { left: 0, right: 2 * area.x + area.width },
  })
  // In a crowded gap, a dot may find no free place. It is then left out, so that every label stays readable.
  const labelBoxes = placed.filter(({ small }) => !small).map((message) => getMessageRectBetweenSteps(message, 1))
  const drawn = placed.filter(
    (message) => !message.small || isRectClearOfObstacles(getMessageRectBetweenSteps(message, 1), labelBoxes),
  )
  return convertMessagesToScreenPixels(drawn, layout.zoom)
}

/** Returns a curve that leaves `from` and reaches `to` horizontally. */
function curveBetweenColumns(from: Point, to: Point): BezierCurve {
  const x = (from.x + to.x) / 2
  return { from, control: { x, y: from.y }, control2: { x, y: to.y }, to }
}

/** Returns the path between the master and a framework or an agent, shifted sideways by `offset`. */
function getMessagePath(
  frame: MesosFrame,
  { from, to, message }: MessageRecord,
  { frameworks, agents, agentArea, master, isWide, hasRows }: MesosStageLayout,
  offset: number,
): BezierCurve | undefined {
  const isToMaster = frame.state(to)?.role === 'master'
  const node = String(isToMaster ? from : to)
  const connect = (atMaster: Point, atNode: Point): [Point, Point] =>
    isToMaster ? [atNode, atMaster] : [atMaster, atNode]
  const box = frameworks.get(node)
  if (box && isWide) {
    const center = rectCenter(box).y
    const middles = (list: typeof agents) => (hasRows ? list.map(({ middle }) => middle) : [])
    const nearest = (ys: number[]) => least(ys, (one) => Math.abs(one - center))
    // A path continues the row beside the framework's card, so that it meets that row's cells.
    const rowY = nearest(middles(agents).filter((one) => one > box.y + 8 && one < box.y + box.height - 8))
    const y = clamp((rowY ?? center) - offset, box.y + 8, box.y + box.height - 8)
    // A reply that launches tasks points to the nearest row of their agents.
    const { launches = [] } = message as { launches?: readonly TaskLaunch[] }
    const rows = agents.filter(({ name }) => launches.some(({ agent }) => agent === name))
    const atMaster = { x: master.x + master.width + 2, y: nearest(middles(rows)) ?? y }
    return curveBetweenColumns(...connect(atMaster, { x: box.x - 2, y }))
  }
  if (box) {
    const x = rectCenter(box).x
    const [start, end] = connect(
      { x: rectCenter(master).x + offset * 0.9, y: master.y - 17 },
      { x: clamp(x + offset, box.x, box.x + box.width), y: box.y + box.height + 2 },
    )
    const y = (start.y + end.y) / 2
    return { from: start, control: { x: start.x, y }, control2: { x: end.x, y }, to: end }
  }
  if (frame.state(node)?.role !== 'agent') return undefined
  const agent = findByName(agents, node)
  // In a grid, a path ends at the edge of the grid, because it would otherwise cross other agents.
  const target = hasRows && agent ? agent.box : agentArea
  const y = clamp((agent?.titleY ?? master.y + 24) + offset, target.y + 8, target.y + target.height - 8)
  const masterY = clamp(y, master.y + 8, master.y + master.height - 8)
  return curveBetweenColumns(...connect({ x: master.x - 2, y: masterY }, { x: target.x + target.width + 2, y }))
}
