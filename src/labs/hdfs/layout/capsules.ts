import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { countMonospaceCharsThatFit } from '../../../scene/graphics/fitText.ts'
import { clamp, interpolatePoints, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import {
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  type MessagePositionOnPath,
  messageLabelWidth,
  placeMessages,
  positionAtJoinOfPolylines,
} from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import { findDrawnEndsOfMessage } from '../model/blockTransfers.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { type CorridorRoute, type HopShape, routeThroughCorridor, routeToNamenode } from './messageRoutes.ts'

/** The positions to try for a label, best first. Each is a fraction of the horizontal segment of a path. */
export const POSITIONS_IN_LANE = [0.5, 0.35, 0.65, 0.2, 0.8, 0, 1]

/** Yields the positions of a label in a route's lane. Near an edge of the stage, the label moves inward. */
function* positionsOnRoute(
  { out, into }: CorridorRoute,
  labelWidth: number,
  { size, lanes }: HdfsLayout,
): Generator<MessagePositionOnPath<RoundedPolyline>> {
  const [start, end] = [out.at(-1), into[0]] as [Point, Point]
  const isVertical = start.x === end.x
  const points = isVertical
    ? [(start.y + (lanes.at(-1) as number)) / 2, ...lanes].map((y) => ({ x: start.x, y }))
    : POSITIONS_IN_LANE.map((t) => interpolatePoints(start, end, t))
  const [behind, ahead] = isVertical ? [out.slice(0, -1), into.slice(1)] : [out, into]
  for (const point of points) {
    const x = clamp(point.x, labelWidth / 2 + 6, size.width - labelWidth / 2 - 6)
    yield positionAtJoinOfPolylines([...behind, point, { ...point, x }], [point, ...ahead])
  }
}

/**
 * Lays out the messages in flight. Data follows its hop, and the messages between the client and the namenode cross the
 * gap between them. All others take a free lane of the corridor. If no position is free, a message is drawn as a dot.
 */
export function layOutHdfsMessages(
  frame: Frame<MapReduceState>,
  layout: HdfsLayout,
  hops: readonly HopShape[],
  clientHost: Address | undefined,
  showsHeartbeats: boolean,
): MessageDrawingModel<RoundedPolyline>[] {
  const { size, client, namenode, lanes, cards } = layout
  const visible = messagesByImportance(frame)
  // The heartbeats are hidden while they would distract from a transfer or from the message that the narration
  // describes.
  const hasHeartbeats = showsHeartbeats && hops.length === 0 && visible.every(({ look }) => look.tone !== 'told')
  const maxLabelLength = countMonospaceCharsThatFit(size.width - 60, MESSAGE_LABEL_DIMENSIONS.fontSize)
  // Data prefers a lower lane, so the other messages start with the top lane. Otherwise they start in the middle.
  const laneOrder = (hops.length > 0 ? [2, 1, 0] : [1, 2, 0]).filter((lane) => lane < lanes.length)
  const routes = visible.flatMap(({ record, look }) => {
    const message = record.message as MapReduceMessage
    const small = ['heartbeat', 'ping', 'pong'].includes(message.kind) && look.tone !== 'told'
    if (small && !hasHeartbeats) return []
    if (!layout.hasNamenode && [record.from, record.to].includes(NAMENODE)) return []
    const [from, to] = findDrawnEndsOfMessage(record, clientHost)
    // In a pipeline, a block has the same label as on a disk. The client's card shows its size.
    const label = message.kind === 'write' ? message.block : mapReduceMessageLabel(message)
    const isData = 'data' in message && message.data !== null
    const onHop = isData
      ? hops.find((hop) => hop.from === from && hop.to === to)?.route
      : hops.find((hop) => hop.from === to && hop.to === from)?.back
    const isAmongTopCards = from !== to && !cards.some(({ name }) => name === from || name === to)
    function* candidates(isDot: boolean) {
      const width = isDot ? 0 : Math.min(messageLabelWidth(label), size.width - 12)
      if (isAmongTopCards && [from, to].includes(MAPREDUCE_CLIENT)) {
        for (const dy of [0, 36, -36]) {
          const corners = [client.x + client.width, namenode.x].map((x) => ({ x, y: rectCenter(client).y + dy }))
          yield { curve: { corners: from === MAPREDUCE_CLIENT ? corners : corners.reverse() }, rest: 0.5 }
        }
      }
      if (message.kind === 'heartbeat') yield* positionsOnRoute(routeToNamenode(layout, from), width, layout)
      if (onHop) yield* positionsOnRoute(onHop, width, layout)
      for (const lane of laneOrder) yield* positionsOnRoute(routeThroughCorridor(layout, from, to, lane), width, layout)
    }
    // The arrival of an acknowledgment is a routine step, but its journey is part of the pipeline's story.
    const isNewAck = message.kind === 'stored' && look.sentNow && look.tone !== 'lost'
    const dataVariant = layout.hasBoldLines ? 'fileData bold' : 'fileData'
    const content = { label, isData, small, variant: isData ? dataVariant : 'control' }
    return { record, look: isNewAck ? { ...look, tone: 'told' as const } : look, ...content, candidates }
  })
  return placeMessages(routes, { obstacles: [client, namenode], maxLabelLength })
}
