import { Frame } from '../../../engine/record/frame.ts'
import { kindOfHandlerInput } from '../../../engine/run/stableNamesOfSteps.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DhtRequestTimeout } from '../../../protocols/dht/pendingRequests.ts'
import type { OverlayMessage } from '../../../protocols/overlays/messages.ts'
import { formatOverlayMessage, formatShortOverlayMessage } from '../../../protocols/overlays/messages.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  distance,
  type PixelRect,
  type Point,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import {
  candidatePositionsAlongPaths,
  DEFAULT_LABEL_POSITIONS_ON_PATH,
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { type MessageTravelPath, pointOnTravelPath, travelPathToSvg } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance, type VisibleMessage } from '../../../scene/visibleMessages.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import type { OverlayFrame } from '../typedRun.ts'
import type { DhtFigureLayout, OverlayNodeShape } from './overlayLayout.ts'

/** The numbered arrow for one hop of a query. */
export interface OverlayHopArrowShape {
  readonly number: number
  readonly path: string
  /** The position of the hop number. Undefined if there is no space for it. */
  readonly at: Point | undefined
}

export const HOP_NUMBER_CIRCLE_RADIUS = 9
/**
 * The maximum number of hops, and of messages, to draw. The oldest hops and the least important messages are omitted.
 */
const MAX_DRAWN_ITEMS = 64
/** At most this many messages are drawn with a label. Any further messages are drawn as dots. */
const MAX_LABELED_MESSAGES = 3
/** Message labels avoid covering at most this many key markers. Avoiding more would leave no space for the labels. */
const MAX_AVOIDED_POINTS = 6

export function layOutOverlayHops({ request }: OverlayViewModel, layout: DhtFigureLayout): OverlayHopArrowShape[] {
  const ends = (request?.hops ?? []).map(({ id }) => layout.marks.get(id))
  const placer = new LabelPlacer(listRectsOfNodesAndHops(layout, []))
  return ends.flatMap((to, number) => {
    const from = ends[number - 1]
    if (from === undefined || to === undefined || number < ends.length - MAX_DRAWN_ITEMS) return []
    const path = layout.pathBetween(from, to, 0)
    const end = pointOnTravelPath(path, 1)
    const circle = placer.place(
      [0.42, 0.3, 0.6].map((t) => rectCenteredAt(pointOnTravelPath(path, t), 2 * HOP_NUMBER_CIRCLE_RADIUS)),
      (rect) => distance(rectCenter(rect), end) > HOP_NUMBER_CIRCLE_RADIUS + 6,
    )
    return { number, path: travelPathToSvg(path), at: circle && rectCenter(circle) }
  })
}

export const listRectsOfNodesAndHops = (
  { marks }: DhtFigureLayout,
  hops: readonly OverlayHopArrowShape[],
): PixelRect[] => [
  ...Array.from(marks.values(), ({ at, width, height }) => rectCenteredAt(at, width, height)),
  ...hops.flatMap(({ at }) => (at ? rectCenteredAt(at, 2 * HOP_NUMBER_CIRCLE_RADIUS) : [])),
]

/** A key step draws the messages that it is about. For a timeout, that is the request that got no reply. */
export function listMessagesOfKeyStep(frame: OverlayFrame): VisibleMessage[] {
  const { last, recording, cursor } = frame
  const timer = last?.kind === 'timer' ? (last.input as DhtRequestTimeout) : undefined
  const unanswered =
    timer?.kind === 'timeout' &&
    recording.messages.findLast(
      ({ from, lost, endStep, message }) =>
        lost && endStep < cursor && from === last?.node && fieldsOf(message).request === timer.request,
    )
  const retry = last?.sent.length === 1 ? last.sent : []
  const shown = messagesByImportance(
    unanswered && !frame.featuredMessages
      ? new Frame(recording, cursor, frame.revealsFuture, [unanswered.id, ...retry])
      : frame,
  )
  const subjects = shown.filter(
    ({ look, record }) =>
      look.tone === 'lost' || (look.tone === 'told' && (record.message as OverlayMessage).kind !== 'ack'),
  )
  // Parallel queries belong together, even if an earlier step has sent some of them.
  const isParallel = ({ record: { from, message } }: VisibleMessage) =>
    subjects.some(
      ({ look, record }) =>
        look.tone === 'told' &&
        record.from === from &&
        kindOfHandlerInput(record.message) === kindOfHandlerInput(message),
    )
  return subjects.length > 0 ? shown.filter((one) => subjects.includes(one) || isParallel(one)) : shown
}

/** Lays out the in-flight messages. The most important message comes last. */
export function layOutOverlayMessages(
  { frame }: OverlayViewModel,
  layout: DhtFigureLayout,
  hops: readonly OverlayHopArrowShape[],
  isKeyStep = false,
): MessageDrawingModel<MessageTravelPath>[] {
  const routes = (isKeyStep ? listMessagesOfKeyStep(frame) : messagesByImportance(frame))
    .slice(0, MAX_DRAWN_ITEMS)
    .flatMap(({ record, look }): MessageWithCandidatePositions<MessageTravelPath>[] => {
      const [from, to] = [layout.marks.get(record.from as DhtId), layout.marks.get(record.to as DhtId)]
      if (from === undefined || to === undefined) return []
      const message = record.message as OverlayMessage
      const isAck = message.kind === 'ack' && look.tone !== 'lost'
      const pathOf = (variant: number) => (from === to ? loopAt(from) : layout.pathBetween(from, to, variant))
      const candidates = (isDot: boolean) => {
        if (!isDot) return candidatePositionsAlongPaths([0, 1, 2, 3].map(pathOf), DEFAULT_LABEL_POSITIONS_ON_PATH)
        const path = pathOf(isAck ? 1 : 0)
        // A path that wraps around CAN's square crosses the square's edge near its middle. Do not draw the message's
        // dot there.
        return candidatePositionsAlongPaths(
          [path],
          'pieces' in path && path.pieces.length > 1 ? [0.3, 0.7, 0.8] : [0.5, 0.7, 0.3, 0.8],
        )
      }
      return [{ record, look, label: chooseLabel(message, layout.area.width), small: isAck, candidates }]
    })
  // If there are many messages, only the first message with each text gets a label.
  const labeled = routes.filter(({ small }) => !small)
  const isRepeated = (route: MessageWithCandidatePositions<MessageTravelPath>) =>
    labeled.length > MAX_LABELED_MESSAGES && labeled.find(({ label }) => label === route.label) !== route
  const { x, y, width, height } = layout.area
  return placeMessages(
    routes.map((route) => (isRepeated(route) ? { ...route, small: true } : route)),
    {
      obstacles: [
        ...listRectsOfNodesAndHops(layout, hops),
        ...(layout.spots ?? []).slice(0, MAX_AVOIDED_POINTS).map(({ at }) => rectCenteredAt(at, 8)),
      ],
      area: { left: x - 2, right: x + width + 2, top: y - 2, bottom: y + height + 2 },
      maxLabels: MAX_LABELED_MESSAGES,
    },
  )
}

/**
 * Returns the message's full label if it fits, otherwise a short label. The narration and the message's menu still show
 * the arguments.
 */
function chooseLabel(message: OverlayMessage, availableWidth: number): string {
  const text = formatOverlayMessage(message)
  return estimateTextWidth(text, MESSAGE_LABEL_DIMENSIONS.fontSize, 'code') < Math.min(150, availableWidth / 5)
    ? text
    : formatShortOverlayMessage(message)
}

function loopAt({ at: { x, y }, height }: OverlayNodeShape): BezierCurve {
  const top = y - height / 2
  return {
    from: { x: x - 8, y: top },
    control: { x: x - 36, y: top - 42 },
    control2: { x: x + 36, y: top - 42 },
    to: { x: x + 8, y: top },
  }
}
