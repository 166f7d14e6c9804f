import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import {
  type BezierCurve,
  distance,
  interpolatePoints,
  type PixelRect,
  type Point,
  padRect,
  pointBeforeEndOfLine,
  pointOnCurve,
  rectContains,
} from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type MessageDrawingModel,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { messagesByImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { CustomMessageText } from '../model/messageText.ts'
import { type CustomNodeBox, type CustomProtocolFigureLayout, getNodeBoxRect } from './nodeBoxes.ts'

/**
 * How far a message's path may bend to the right, in pixels and in order of preference. The bend keeps a request and
 * its reply from using the same line.
 */
const CURVE_OFFSETS = [22, 56, -46, 90, -90, 140, -140]
/** A message between two cards on one side makes a turn through the network. Each direction has its own turn. */
const SAME_SIDE_OFFSETS = [110, -40, 170, -110, 60, -170]
const PROBES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9]
/** Messages that share a channel line up from `front` backward over `length`. Both are fractions of the path. */
const QUEUE = { front: 0.9, length: 0.8 }
/** Each message in a channel gets its own section of the path. These are the positions to try within it, best first. */
const POSITIONS_IN_SECTION = [0.5, 0.7, 0.3, 0.9, 0.1]
const MAX_LABELS = 8
/** A grid of many nodes gets fewer message labels, because each label covers the caption of some node. */
const MAX_LABELS_IN_GRID = 2
/** If more messages than this are in flight, their labels show no field values, for lack of space. */
const MAX_MESSAGES_WITH_VALUES = 24

/** Returns the point near the outline of a node that faces `target`. */
function findPointOnOutline(box: CustomNodeBox, target: Point, gap: number): Point {
  const stretch = box.width / 2 - box.radius
  const center = { x: box.x + (stretch * (target.x - box.x)) / (distance(box, target) || 1), y: box.y }
  return pointBeforeEndOfLine(target, center, box.radius + gap)
}

/** Returns the path of a message that a node sends to itself: a loop toward the middle of the network. */
function createLoop(box: CustomNodeBox, { network }: CustomProtocolFigureLayout): BezierCurve {
  const { x, y } = box.facing ?? { x: box.x <= network.x + network.width / 2 ? 1 : -1, y: 0 }
  const reach = x === 0 ? Math.min(95, network.height) : box.width / 2 + 95
  const [control, control2] = [-40, 40].map((aside) => ({
    x: box.x + x * reach + y * aside,
    y: box.y + y * reach + x * x * aside,
  })) as [Point, Point]
  return { from: findPointOnOutline(box, control, 4), control, control2, to: findPointOnOutline(box, control2, 6) }
}

/** Returns the paths between two nodes that stay inside the network and pass no other node, straightest first. */
export function findCustomMessagePaths(
  sender: CustomNodeBox,
  receiver: CustomNodeBox,
  layout: CustomProtocolFigureLayout,
): BezierCurve[] {
  if (sender === receiver) return [createLoop(sender, layout)]
  const middle = interpolatePoints(sender, receiver, 0.5)
  const length = distance(sender, receiver) || 1
  const isSameSide = sender.facing && distance(sender.facing, receiver.facing as Point) === 0
  const paths = (isSameSide ? SAME_SIDE_OFFSETS : CURVE_OFFSETS).map((offset) => {
    const control = {
      x: middle.x - (offset * (receiver.y - sender.y)) / length,
      y: middle.y + (offset * (receiver.x - sender.x)) / length,
    }
    return { from: findPointOnOutline(sender, control, 5), control, to: findPointOnOutline(receiver, control, 7) }
  })
  const others = layout.nodes
    .filter((box) => box !== sender && box !== receiver)
    .map((box) => padRect(getNodeBoxRect(box), 3))
  const isFree = (at: Point) => rectContains(layout.network, at) && !others.some((rect) => rectContains(rect, at))
  const free = paths.filter((path) => PROBES.every((t) => isFree(pointOnCurve(path, t))))
  return free.length > 0 ? free : paths.slice(0, 1)
}

/**
 * Returns the possible positions of a message along its path, or undefined if it is alone in its channel. An earlier
 * message is always closer to the receiver. Otherwise, a message would seem to overtake another on a FIFO channel.
 */
function findPositionsInQueue(record: MessageRecord, inFlight: readonly MessageRecord[]): number[] | undefined {
  const queue = inFlight.filter(({ from, to }) => from === record.from && to === record.to)
  const index = queue.indexOf(record)
  if (index < 0 || queue.length === 1) return undefined
  return POSITIONS_IN_SECTION.map((offset) => QUEUE.front - (QUEUE.length * (index + offset)) / queue.length)
}

const countLabels = (messages: readonly MessageDrawingModel[]): number => messages.filter(({ small }) => !small).length

/**
 * Lays out the messages in flight, and returns them with the most important last. The labels of the most important
 * messages also show field values, unless the longer labels would leave no space for another message's label.
 */
export function layOutCustomProtocolMessages(
  frame: Frame,
  layout: CustomProtocolFigureLayout,
  describe: (record: MessageRecord) => CustomMessageText,
  arrivals: readonly { readonly bubble: PixelRect | undefined }[] = [],
): MessageDrawingModel[] {
  const { nodes, network } = layout
  const boxes = new Map<Address, CustomNodeBox>(nodes.map((box) => [box.node, box]))
  // A step that shows its causes leaves the messages that it sends to the next step.
  const shown = visibleMessages(frame).filter(
    ({ look }) => arrivals.length === 0 || !look.sentNow || look.tone === 'lost',
  )
  const routes = shown.map(({ record, look }) => {
    const ends = [boxes.get(record.from), boxes.get(record.to)] as [CustomNodeBox, CustomNodeBox]
    const { label, labelWithValues } = describe(record)
    return {
      record,
      look,
      label,
      labelWithValues,
      candidates: (isDot: boolean) =>
        candidatePositionsAlongPaths(
          findCustomMessagePaths(...ends, layout).slice(0, isDot ? 1 : 3),
          findPositionsInQueue(record, frame.inFlight),
        ),
    }
  })
  const constraints = {
    obstacles: [
      ...arrivals.flatMap(({ bubble }) => (bubble ? padRect(bubble, 4) : [])),
      ...nodes.flatMap((box) => [
        box.card ?? getNodeBoxRect(box),
        ...(box.caption ? [{ ...box.caption, weight: 1 }] : []),
      ]),
    ],
    area: { left: network.x, right: network.x + network.width, top: network.y, bottom: network.y + network.height },
    maxLabels: nodes.length > MAX_LABELS ? MAX_LABELS_IN_GRID : MAX_LABELS,
  }
  const plain = placeMessages(routes, constraints)
  if (routes.length > MAX_MESSAGES_WITH_VALUES) return plain
  const ranked = messagesByImportance(frame).map(({ record }) => record.id)
  for (let count = countLabels(plain); count > 0; count--) {
    const withValues = routes.map((route) =>
      ranked.indexOf(route.record.id) < count ? { ...route, label: route.labelWithValues } : route,
    )
    const placed = placeMessages(withValues, constraints)
    if (countLabels(placed) >= countLabels(plain)) return placed
  }
  return plain
}
