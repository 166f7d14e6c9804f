import { least } from 'd3-array'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { leadingMasterState } from '../../../protocols/mesos/leader.ts'
import type { MesosMessage } from '../../../protocols/mesos/messages.ts'
import {
  type BezierCurve,
  clamp,
  curveBetweenColumns,
  isRectClearOfObstacles,
  type PixelRect,
  type Point,
  rectCenter,
} from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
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
import type { OfferCardShape } from './offerCards.ts'
import type { MesosStageLayout } from './stageLayout.ts'
import type { TaskCardShape } from './taskCards.ts'

/** The places for a message, as fractions of its path from sender to receiver. The first free place is used. */
const REST_POSITIONS = [0.5, 0.75, 0.25]
/** The card of an offer leaves only the ends of a path free. */
const REST_POSITIONS_BESIDE_OFFER = [...REST_POSITIONS, 0.15, 0.85, 0.06, 0.94]
/** If a path is occupied, a message takes a parallel path at one of these distances. */
const PATH_OFFSETS = [0, 34, -34, 17, -17, 68, -68]

/** The part of the master's title that lies above its card. */
const MASTER_TITLE = { width: 80, height: 16 } as const

/** How far a message may reach into the figure's margins. */
const MESSAGE_OVERHANG = 12

/** The distance that an arrow keeps from the cards at its ends. */
export const MESOS_ARROW_GAP = 6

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
 * Lays out the messages in flight. A message has a label only if it matters for the current step and
 * the label fits between the cards. A message that carries the card of a task or of an offer is only a hidden dot.
 */
export function layOutMesosMessages(
  frame: MesosFrame,
  visible: readonly VisibleMessage[],
  layout: MesosStageLayout,
  taskCards: readonly TaskCardShape[],
  offerCards: readonly OfferCardShape[],
  identities: FrameworkStylesByName,
): MessageDrawingModel<MessageTravelPath>[] {
  const { master, frameworks, agents, area } = layout
  const hidesAgentMessages = countHiddenAgentMessages(frame, visible, layout) > 0
  // The message that arrives next gets a label only if the sentence mentions no other message.
  const labeledTone = visible.some(({ look }) => look.tone === 'told') ? 'told' : 'next'
  const routes = visible.flatMap(({ record, look }): MessageWithCandidatePositions<MessageTravelPath>[] => {
    if (hidesAgentMessages && involvesAgent(record, frame)) return []
    const paths = PATH_OFFSETS.flatMap((offset) => getMessagePath(frame, record, layout, offset) ?? [])
    const [path] = paths
    if (path === undefined) return []
    const message = record.message as MesosMessage
    const labels = listShortMesosMessageLabels(message, identities, frame)
    // A label must leave both ends of its arrow visible.
    const label = labels.find((text) => messageLabelWidth(text) + 36 < Math.abs(path.to.x - path.from.x))
    const content = { record, look, label: label ?? (labels.at(-1) as string) }
    const card = taskCards.find(({ launches }) => launches.some((one) => one.record === record))
    const y = card?.place.middle ?? 0
    const toCard = card && curveBetweenColumns({ x: master.x, y }, { x: card.box.x + card.box.width, y })
    const offer = offerCards.find((one) => one.message?.record === record)
    const dotPath = toCard ?? (offer && { corners: offer.stage === 'sent' ? offer.track : offer.track.toReversed() })
    if (dotPath) {
      const candidates = () => candidatePositionsAlongPaths<MessageTravelPath>([dotPath], toCard ? [1, 0.5, 0] : [0.9])
      return [{ ...content, look: { ...look, isFeatured: undefined }, small: true, candidates, variant: 'onArrow' }]
    }
    // The label of a task would cover the agent's text on arrival.
    const needsLabel = look.tone === labeledTone && !isRoutineMesosMessage(message) && message.kind !== 'runTask'
    const small = look.tone !== 'lost' && !needsLabel
    const positions = offerCards.length > 0 ? REST_POSITIONS_BESIDE_OFFER : REST_POSITIONS
    return [{ ...content, small, candidates: () => candidatePositionsAlongPaths(paths, positions) }]
  })
  const masterTitle = {
    x: rectCenter(master).x - MASTER_TITLE.width / 2,
    y: master.y - MASTER_TITLE.height,
    ...MASTER_TITLE,
  }
  const obstacles = [
    master,
    masterTitle,
    ...frameworks.values(),
    ...[...agents, ...taskCards, ...offerCards].map(({ box }) => box),
  ]
  const placed = placeMessages(routes, {
    obstacles: layout.hasRows ? obstacles : [...obstacles, layout.agentArea],
    area: { left: -MESSAGE_OVERHANG, right: area.width + MESSAGE_OVERHANG },
  })
  // In a crowded gap, a dot may find no free place. It is then left out, so that every label stays readable.
  const labelBoxes = placed.filter(({ small }) => !small).map((message) => getMessageRectBetweenSteps(message))
  return placed.filter(
    (message) => !message.small || isRectClearOfObstacles(getMessageRectBetweenSteps(message), labelBoxes),
  )
}

/** Returns the resources that an offer or a reply is about. */
function listSubjectsOf(message: MesosMessage, frame: MesosFrame): readonly { agent: string }[] {
  if (message.kind === 'accept') return message.launches
  if (message.kind === 'offer') return message.parts
  if (message.kind !== 'decline') return []
  return leadingMasterState(frame).offers.flatMap(({ id, parts }) => (message.offers.includes(id) ? parts : []))
}

/** Returns the ends of a path between the master and a framework beside it, at the nearest row of the `subjects`. */
function getFrameworkPathEnds(
  box: PixelRect,
  subjects: readonly { agent: string }[],
  { agents, master, hasRows }: MesosStageLayout,
  offset: number,
): [atMaster: Point, atFramework: Point] {
  const rows = hasRows ? agents : []
  const nearest = (list: typeof agents) => least(list, ({ middle }) => Math.abs(middle - rectCenter(box).y))?.middle
  const subjectY = nearest(rows.filter(({ name }) => subjects.some(({ agent }) => agent === name)))
  // A path continues a row beside the framework's card, so that it meets that row's cells.
  const beside = rows.filter(({ middle }) => middle > box.y + 8 && middle < box.y + box.height - 8)
  const rowY = subjectY === undefined ? nearest(beside) : beside.find(({ middle }) => middle === subjectY)?.middle
  const y = clamp((rowY ?? rectCenter(box).y) - offset, box.y + 8, box.y + box.height - 8)
  return [
    { x: master.x + master.width + MESOS_ARROW_GAP, y: subjectY ?? y },
    { x: box.x - MESOS_ARROW_GAP, y },
  ]
}

/** Returns the path between the master and a framework or an agent, shifted sideways by `offset`. */
function getMessagePath(
  frame: MesosFrame,
  { from, to, message }: MessageRecord,
  layout: MesosStageLayout,
  offset: number,
): BezierCurve | undefined {
  const { frameworks, agents, agentArea, master, isWide, hasRows } = layout
  const isToMaster = frame.state(to)?.role === 'master'
  const node = String(isToMaster ? from : to)
  const connect = (atMaster: Point, atNode: Point): [Point, Point] =>
    isToMaster ? [atNode, atMaster] : [atMaster, atNode]
  const box = frameworks.get(node)
  if (box && isWide)
    return curveBetweenColumns(
      ...connect(...getFrameworkPathEnds(box, listSubjectsOf(message as MesosMessage, frame), layout, offset)),
    )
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
