import { range } from 'd3-array'
import type { Frame } from '../../../engine/record/frame.ts'
import type { BezierCurve, PixelRect } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  messageLabelWidth,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { compareMessageImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { QuorumMessageRecord } from '../model/typedFrame.ts'
import { formatShortQuorumMessageLabel, type ReadRepairPolicy } from '../text.ts'
import { quorumMessagePath } from './messagePath.ts'
import {
  findLabelPositionOutsideQuorums,
  findWherePathCrossesPartition,
  isToOrFromClient,
  undirectedLinkId,
} from './pastMessages.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/**
 * The resting position of a message in flight, as a fraction of the path from the client to the replica. The position
 * is nearer to the replica, because neighboring paths are further apart there.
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
  frame: Frame,
  layout: QuorumStageLayout,
  obstacles: readonly PixelRect[],
  read: ReadRepairPolicy | undefined,
): MessageDrawingModel[] {
  const countByLink = new Map<string, number>()
  const shown = visibleMessages(frame)
  const first = shown.map(({ look }) => look).sort(compareMessageImportance)[0]
  const routes = shown.flatMap(({ record: untypedRecord, look }): MessageWithCandidatePositions[] => {
    const record = untypedRecord as QuorumMessageRecord
    const curve = quorumMessagePath(record.from, record.to, layout)
    if (curve === undefined) return []
    const label = formatShortQuorumMessageLabel(record.message, read)
    const keepsLabel = look === first || look.tone === 'next'
    const small = !keepsLabel && messageLabelWidth(label) * layout.zoom > layout.spacing * 0.72
    const link = undirectedLinkId(record)
    const isCutOff = look.tone === 'lost' && record.lost === 'partition'
    const before = countByLink.get(link) ?? 0
    countByLink.set(link, before + 1)
    const rest =
      (isCutOff ? findWherePathCrossesPartition(curve, layout) : undefined) ??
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
  const others = range(count + 1).map((i) => MIN_POSITION + i * POSITION_STEP)
  return [rest, ...others.sort((a, b) => Math.abs(a - rest) - Math.abs(b - rest))]
}

/**
 * Returns where a message in flight is drawn, as a fraction of its path. Requests and replies are both drawn near the
 * replica. `before` is the number of earlier messages on the same path. This message is drawn behind them.
 */
function restingPosition(
  layout: QuorumStageLayout,
  record: QuorumMessageRecord,
  curve: BezierCurve,
  before: number,
): number {
  if (!isToOrFromClient(record, layout)) return Math.max(MIN_POSITION, 0.5 - ((before * QUEUE_OFFSET) % 0.5))
  const back = (before * QUEUE_OFFSET) % DEFAULT_POSITION
  const isSent = layout.boxes.has(record.from)
  const part = isSent ? DEFAULT_POSITION : 1 - DEFAULT_POSITION
  // With many replicas (`dense`), the quorum outlines are not drawn, so the message does not need to avoid them.
  const clearOfLabel = layout.dense ? part : findLabelPositionOutsideQuorums(curve, part, record, layout, CLEARANCE)
  // `off` is the minimum distance between the label and the client's box, as a fraction of the path.
  const off = Math.min(1, (CLEARANCE * layout.zoom) / Math.max(1, Math.abs(curve.to.y - curve.from.y)))
  const rest = isSent ? Math.max(off, clearOfLabel) : Math.min(1 - off, clearOfLabel)
  return isSent ? Math.max(MIN_POSITION, rest - back) : Math.min(1 - MIN_POSITION, rest + back)
}
