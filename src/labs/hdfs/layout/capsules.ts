import { range } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { countMonospaceCharsThatFit } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import {
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  placeMessages,
  positionAtJoinOfPolylines,
} from '../../../scene/graphics/messagePlacement.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import type { DatanodeShape } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { findHdfsMessageWaypoints } from './messageRoutes.ts'

/**
 * Messages travel in the corridor, the horizontal gap between the namenode and the racks. It is divided into lanes of
 * at least this height, in pixels before zoom.
 */
const LANE_HEIGHT = 33

/**
 * The positions to try for a message's label, best first. Each is a fraction of the horizontal segment of the message's
 * path.
 */
const CANDIDATE_POSITIONS = [0.5, 0.4, 0.6, 0.25, 0.75, 0.1, 0.9, 0, 1]

/**
 * Lays out the messages in flight. Every message passes through the corridor, the horizontal gap between the namenode
 * and the racks. Its label is placed in the corridor, where it touches no other label. If no position is free, the
 * message is drawn as a dot.
 */
export function layOutHdfsMessages(
  frame: Frame<MapReduceState>,
  layout: HdfsLayout,
  datanodes: readonly DatanodeShape[],
  toggles: { readonly heartbeats: boolean },
): MessageDrawingModel<RoundedPolyline>[] {
  const { corridor, zoom, size } = layout
  const usedGaps: number[] = []
  const inFlight = messagesByImportance(frame).map(({ record, look }) => {
    const message = record.message as MapReduceMessage
    const { from, to } = findHdfsMessageWaypoints(record, layout, datanodes, usedGaps)
    const route = {
      record,
      look,
      label: mapReduceMessageLabel(message),
      isData: 'data' in message && message.data !== null,
      small: ['heartbeat', 'ping', 'pong'].includes(message.kind) && look.tone !== 'told',
    }
    return { route, from, to, xs: [(from.at(-1) as Point).x, (to[0] as Point).x] as const }
  })
  // While the narration describes a message in flight, hide the heartbeats so that this message stands out.
  const hasNarrated = inFlight.some(({ route }) => route.look.tone === 'told')
  const shown = inFlight.filter(({ route }) => !route.small || (toggles.heartbeats && !hasNarrated))
  const height = corridor.bottom - corridor.top
  const placeInLanes = (lanes: number) => {
    const ys = range(lanes).map((i) => corridor.top + ((i + 0.5) * height) / lanes)
    const routes = shown.map(({ route, from, to, xs: [start, end] }) => ({
      ...route,
      *candidates() {
        for (const y of ys)
          for (const t of CANDIDATE_POSITIONS)
            yield positionAtJoinOfPolylines(
              [...from, { x: start, y }, { x: start + (end - start) * t, y }],
              [{ x: end, y }, ...to],
            )
      },
      // A message's label should not cover the vertical segments of other messages' paths.
      obstacles: route.small
        ? []
        : shown
            .flatMap((other) => (other.route === route ? [] : other.xs))
            .map((x) => ({ x, y: corridor.top, width: 1, height, weight: 1 })),
    }))
    const maxLabelLength = countMonospaceCharsThatFit(size.width / zoom - 60, MESSAGE_LABEL_DIMENSIONS.fontSize)
    return placeMessages(routes, { zoom, area: { left: 2, right: size.width - 2 }, maxLabelLength })
  }
  // Pick the arrangement that shows the most labels. On a tie, fewer lanes look less cluttered.
  const countLabels = (messages: readonly MessageDrawingModel<RoundedPolyline>[]) =>
    messages.filter(({ small }) => !small).length
  return [1, 2, 3]
    .filter((lanes) => lanes === 1 || height / lanes >= LANE_HEIGHT * zoom)
    .map(placeInLanes)
    .reduce((a, b) => (countLabels(b) > countLabels(a) ? b : a))
}
