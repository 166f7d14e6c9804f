import type { Frame } from '../../../engine/record/frame.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { type BezierCurve, pointOnCurve } from '../../../scene/graphics/geometry.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import { type ReadPolicy, shortQuorumMessageLabel } from '../text.ts'
import { type CenteredBox, centeredBoxesOverlap } from './centeredBox.ts'
import { quorumMessagePath } from './messagePath.ts'
import {
  fractionClearOfOutlines,
  isClientMessage,
  partitionCrossingX,
  replicaEndOfMessage,
  undirectedLinkKey,
} from './pastMessages.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** The width of one character in a capsule and the capsule's padding, in pixels before zoom. */
const CAPSULE = { character: 9.05, padding: 22 } as const
/**
 * The resting position of a message, as a fraction of its path. It is nearer to the replicas, where the paths are
 * further apart.
 */
const DEFAULT_POSITION = 0.6
/** Each further message on the same path rests this fraction behind the previous message. */
const QUEUE_OFFSET = 0.26
/** The minimum distance from either end of the path, as a fraction. */
const MIN_POSITION = 0.1

/**
 * Lays out the messages in flight as capsules, or as dots if the paths are too close together. Messages avoid the
 * `taken` areas.
 */
export function layOutQuorumMessages(
  frame: Frame<unknown>,
  layout: QuorumStageLayout,
  taken: readonly CenteredBox[],
  read: ReadPolicy = 'none',
): DrawnMessage[] {
  const countByLink = new Map<string, number>()
  const shown = visibleMessages(frame)
  const first = shown.map(({ look }) => look).sort(byMessageImportance)[0]
  const drawn = shown.flatMap(({ record, look }): DrawnMessage[] => {
    const curve = quorumMessagePath(record.from as QuorumNodeName, record.to as QuorumNodeName, layout)
    if (curve === undefined) return []
    const label = shortQuorumMessageLabel(record.message as QuorumMessage, read)
    const width = (label.length * CAPSULE.character + CAPSULE.padding) * layout.zoom
    const keepsLabel = look === first || look.tone === 'next'
    const link = undirectedLinkKey(record)
    const isCutOff = look.tone === 'lost' && record.lost === 'partition'
    const before = countByLink.get(link) ?? 0
    countByLink.set(link, before + 1)
    return [
      {
        ...look,
        id: record.id,
        label,
        curve,
        rest:
          (isCutOff ? partitionCrossingFraction(curve, layout) : undefined) ??
          restingPosition(layout, record, curve, before),
        width,
        small: !keepsLabel && width > layout.spacing * 0.72,
      },
    ]
  })
  // The message that the narration describes is drawn on top.
  return avoidOverlaps(drawn.toSorted(byMessageImportance).reverse(), layout, taken)
}

/** The height of a capsule and the size of a dot, including a small margin, before zoom. */
const HEIGHT = 32
const DOT = 15
/** The distance between candidate positions, as a fraction of the path. */
const POSITION_STEP = 0.05
/** With more messages than this, overlaps are not resolved, because the messages are unreadable anyway. */
const MAX_SEPARATED_MESSAGES = 80

/**
 * Moves messages along their paths so that they cover neither each other nor a quorum label. A message becomes a dot if
 * its capsule fits nowhere. The most important message is placed first.
 */
function avoidOverlaps(
  drawn: readonly DrawnMessage[],
  { zoom }: QuorumStageLayout,
  labels: readonly CenteredBox[],
): DrawnMessage[] {
  if (drawn.length > MAX_SEPARATED_MESSAGES) return [...drawn]
  const taken = [...labels]
  const boundsOf = (message: DrawnMessage, rest: number) => boundsAt(message, rest, zoom)
  const placed = (message: DrawnMessage): DrawnMessage | undefined => {
    const rest = candidatePositions(message.rest).find((part) => {
      const bounds = boundsOf(message, part)
      return !taken.some((other) => centeredBoxesOverlap(bounds, other))
    })
    return rest === undefined ? undefined : { ...message, rest }
  }
  return drawn
    .toReversed()
    .map((message) => {
      const found = placed(message) ?? placed({ ...message, small: true }) ?? { ...message, small: true }
      taken.push(boundsOf(found, found.rest))
      return found
    })
    .toReversed()
}

const boundsAt = ({ curve, small, width }: DrawnMessage, rest: number, zoom: number): CenteredBox => ({
  ...pointOnCurve(curve, rest),
  width: small ? DOT * zoom : width,
  height: (small ? DOT : HEIGHT) * zoom,
})

/** Returns the bounding boxes of the messages at their resting positions. */
export const messageBounds = (drawn: readonly DrawnMessage[], zoom: number): CenteredBox[] =>
  drawn.map((message) => boundsAt(message, message.rest, zoom))

/** Returns the candidate positions on a path, sorted by distance from the preferred position. */
function candidatePositions(rest: number): number[] {
  const count = Math.round((1 - 2 * MIN_POSITION) / POSITION_STEP)
  const others = Array.from({ length: count + 1 }, (_, i) => MIN_POSITION + i * POSITION_STEP)
  return [rest, ...others.sort((a, b) => Math.abs(a - rest) - Math.abs(b - rest))]
}

/** Returns the position at which a path crosses a partition line, as a fraction of the path. */
function partitionCrossingFraction(curve: BezierCurve, layout: QuorumStageLayout): number | undefined {
  const crossingX = partitionCrossingX(curve, layout)
  return crossingX && (crossingX - curve.from.x) / (curve.to.x - curve.from.x)
}

/**
 * Returns a message's resting position: near the replica in both directions, and behind earlier messages on the same
 * path.
 */
function restingPosition(layout: QuorumStageLayout, record: MessageRecord, curve: BezierCurve, before: number): number {
  if (!isClientMessage(record, layout)) return Math.max(MIN_POSITION, 0.5 - ((before * QUEUE_OFFSET) % 0.5))
  const back = (before * QUEUE_OFFSET) % DEFAULT_POSITION
  const isSent = layout.boxes.has(record.from as QuorumNodeName)
  const part = isSent ? DEFAULT_POSITION : 1 - DEFAULT_POSITION
  // A dense layout has no quorum outlines to avoid.
  const clearOfLabel = layout.dense
    ? part
    : fractionClearOfOutlines(curve, part, replicaEndOfMessage(record, layout), layout, HEIGHT / 2 - 1)
  const off = clientClearance(curve, layout.zoom)
  const rest = isSent ? Math.max(off, clearOfLabel) : Math.min(1 - off, clearOfLabel)
  return isSent ? Math.max(MIN_POSITION, rest - back) : Math.min(1 - MIN_POSITION, rest + back)
}

/** Returns the fraction of the path that a capsule needs to stay clear of the client's box. */
function clientClearance({ from, to }: BezierCurve, zoom: number): number {
  return Math.min(1, ((HEIGHT / 2 - 1) * zoom) / Math.max(1, Math.abs(to.y - from.y)))
}
