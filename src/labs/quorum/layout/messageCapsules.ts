import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import type { BezierCurve, PixelRect } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type DrawnMessage,
  MESSAGE_LABEL_DIMENSIONS,
  type MessageToPlace,
  messageLabelWidth,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { compareMessageImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import { type ReadRepairPolicy, shortQuorumMessageLabel } from '../text.ts'
import { quorumMessagePath } from './messagePath.ts'
import {
  isToOrFromClient,
  partitionCrossingFraction,
  pathFractionOutsideOutlines,
  replicaInvolvedInMessage,
  undirectedLinkId,
} from './pastMessages.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/**
 * Where a message in flight is drawn between two steps, as a fraction of the path from the client to the replica. It is
 * nearer to the replica, where the paths are further apart.
 */
const DEFAULT_POSITION = 0.6
/** If several messages are on the same path, each is drawn this fraction of the path behind the previous one. */
const QUEUE_OFFSET = 0.26
/** The minimum distance from either end of the path, as a fraction. */
const MIN_POSITION = 0.1

/**
 * Lays out the messages in flight. A message is drawn with a label, or as a dot if the paths are too close together for
 * labels.
 */
export function layOutQuorumMessages(
  frame: Frame<unknown>,
  layout: QuorumStageLayout,
  obstacles: readonly PixelRect[],
  read: ReadRepairPolicy = 'none',
): DrawnMessage[] {
  const countByLink = new Map<string, number>()
  const shown = visibleMessages(frame)
  const first = shown.map(({ look }) => look).sort(compareMessageImportance)[0]
  const routes = shown.flatMap(({ record, look }): MessageToPlace[] => {
    const curve = quorumMessagePath(record.from as QuorumNodeName, record.to as QuorumNodeName, layout)
    if (curve === undefined) return []
    const label = shortQuorumMessageLabel(record.message as QuorumMessage, read)
    const keepsLabel = look === first || look.tone === 'next'
    const small = !keepsLabel && messageLabelWidth(label) * layout.zoom > layout.spacing * 0.72
    const link = undirectedLinkId(record)
    const isCutOff = look.tone === 'lost' && record.lost === 'partition'
    const before = countByLink.get(link) ?? 0
    countByLink.set(link, before + 1)
    const rest =
      (isCutOff ? partitionCrossingFraction(curve, layout) : undefined) ??
      restingPosition(layout, record, curve, before)
    return [
      { record, look, label, small, candidates: () => candidatePositionsAlongPaths([curve], candidatePositions(rest)) },
    ]
  })
  return placeMessages(routes, { zoom: layout.zoom, obstacles })
}

/**
 * The minimum distance from the center of a message's label to a quorum outline or a client's box, in pixels before
 * zoom.
 */
const CLEARANCE = MESSAGE_LABEL_DIMENSIONS.height / 2 + 1
/** The distance between candidate positions, as a fraction of the path. */
const POSITION_STEP = 0.05

/** Returns the candidate positions on a path, sorted by distance from the preferred position. */
function candidatePositions(rest: number): number[] {
  const count = Math.round((1 - 2 * MIN_POSITION) / POSITION_STEP)
  const others = Array.from({ length: count + 1 }, (_, i) => MIN_POSITION + i * POSITION_STEP)
  return [rest, ...others.sort((a, b) => Math.abs(a - rest) - Math.abs(b - rest))]
}

/**
 * Returns where a message in flight is drawn, as a fraction of its path. Requests and replies are both drawn near the
 * replica. `before` is the number of earlier messages on the same path, which this message stays behind.
 */
function restingPosition(layout: QuorumStageLayout, record: MessageRecord, curve: BezierCurve, before: number): number {
  if (!isToOrFromClient(record, layout)) return Math.max(MIN_POSITION, 0.5 - ((before * QUEUE_OFFSET) % 0.5))
  const back = (before * QUEUE_OFFSET) % DEFAULT_POSITION
  const isSent = layout.boxes.has(record.from as QuorumNodeName)
  const part = isSent ? DEFAULT_POSITION : 1 - DEFAULT_POSITION
  // With many replicas (`dense`), the quorum outlines are not drawn, so the message does not need to avoid them.
  const clearOfLabel = layout.dense
    ? part
    : pathFractionOutsideOutlines(curve, part, replicaInvolvedInMessage(record, layout), layout, CLEARANCE)
  const off = clientClearance(curve, layout.zoom)
  const rest = isSent ? Math.max(off, clearOfLabel) : Math.min(1 - off, clearOfLabel)
  return isSent ? Math.max(MIN_POSITION, rest - back) : Math.min(1 - MIN_POSITION, rest + back)
}

/** Returns the fraction of the path that a message's label must keep away from the client's box. */
function clientClearance({ from, to }: BezierCurve, zoom: number): number {
  return Math.min(1, (CLEARANCE * zoom) / Math.max(1, Math.abs(to.y - from.y)))
}
