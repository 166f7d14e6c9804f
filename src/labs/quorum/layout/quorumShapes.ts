import { range } from 'd3-array'
import { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumMessage, QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { estimateTextWidth, truncateLabel } from '../../../scene/graphics/fitText.ts'
import { formatSvgPoint, type PixelRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import {
  type DisplayedPutAndGet,
  displayedOperationsAt,
  readQuorumOf,
  writeQuorumOf,
} from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import type { LabeledPartitionSide } from '../model/partitionSides.ts'
import { findWhyReplicaWasNotRead } from '../model/replicaReadStatus.ts'
import { asQuorumReplicaState } from '../model/typedFrame.ts'
import { formatShortQuorumMessageLabel } from '../text.ts'
import { layOutQuorumClient } from './clientShapes.ts'
import { layOutQuorumMessages } from './messageCapsules.ts'
import { layOutOutsideBracket, layOutOverlapNote } from './overlapNote.ts'
import { layOutPastMessages } from './pastMessages.ts'
import { layOutQuorumOverlaps, layOutQuorumRegion, layOutRegionWithoutCard } from './quorumRegions.ts'
import { layOutQuorumReplicas, type QuorumDrawingContext } from './replicaShapes.ts'
import { findClientCard, type QuorumKind, type QuorumStageLayout } from './stageLayout.ts'

export type QuorumShapes = ReturnType<typeof layOutQuorumShapes>

/** Returns all shapes of the figure for one frame. */
export function layOutQuorumShapes(scene: QuorumDrawingContext) {
  const { frame, shown, participants, layout, read, toggles } = scene
  const earlier = displayedOperationsAt(new Frame(frame.recording, Math.max(0, frame.cursor - 1)))
  const regions = toggles.sets ? (['write', 'read'] as const).flatMap((kind) => layOutRegion(kind, earlier, scene)) : []
  const shared = regions.length === 2 && toggles.overlap ? findSharedReplicas(frame, shown) : []
  const partitionLines = layOutPartitionLines(participants.sides, layout)
  const obstacles = [
    ...regions.map(({ labelBounds }) => labelBounds),
    ...partitionLines.flatMap(({ labels }) => labels.map(({ bounds }) => bounds)),
    ...layout.cards.map(({ at, width, height }) => rectCenteredAt(at, width, height)),
    ...replicaBoundsOf(layout),
  ]
  const labelOf = (message: QuorumMessage) => formatShortQuorumMessageLabel(message, read, toggles.timestamps)
  const messages = toggles.messages ? layOutQuorumMessages(frame, layout, obstacles, labelOf) : []
  const messageBounds = messages.map((message) => getMessageRectBetweenSteps(message))
  const outsideBracket = toggles.outside ? layOutOutsideBracket(scene) : undefined
  // The bracket and the write-back quorum take the place of the put's arrows.
  const withArrows = outsideBracket || (toggles.sets && shown.put?.writeBack) ? { ...shown, put: undefined } : shown
  return {
    layout,
    regions,
    overlaps: layOutQuorumOverlaps(shared, layout, findSharedReplicas(frame, earlier)),
    replicas: layOutQuorumReplicas(scene, shared),
    cards: layout.cards
      .map((card) => layOutQuorumClient(card, scene))
      // A client that writes and reads needs a second card only when that card has an operation to show.
      .filter(({ tone, isSecondary }) => tone !== 'idle' || !isSecondary),
    pastMessages: toggles.ways
      ? layOutPastMessages({ ...scene, shown: withArrows }, [...obstacles, ...messageBounds], labelOf)
      : [],
    messages,
    partitionLines,
    overlapNote: regions[1] && toggles.overlap ? layOutOverlapNote(scene, regions[1].labelBounds) : undefined,
    outsideBracket,
    rowCaption: toggles.captions ? layOutRowCaption(scene) : undefined,
  }
}

const QUORUM_LABELS = {
  write: { title: 'Write quorum', letter: 'W', withLeader: 'Stored before the reply' },
  read: { title: 'Read quorum', letter: 'R', withLeader: 'Read from the leader' },
} as const

/** @param earlier The operations that were displayed before the last step. */
function layOutRegion(kind: QuorumKind, earlier: DisplayedPutAndGet, { shown, layout, scheme }: QuorumDrawingContext) {
  const verb = kind === 'write' ? 'put' : 'get'
  const operation = shown[verb]
  const card = operation && findClientCard(layout, operation.client, kind)
  if (operation === undefined || card === undefined) return []
  const membersOf = ({ put, get }: DisplayedPutAndGet) => (kind === 'write' ? writeQuorumOf(put) : readQuorumOf(get))
  const members = membersOf(shown)
  // Only the leader's reply tells which replicas have stored a put, so until then the region would be empty.
  if (scheme === 'leader' && members.length === 0) return []
  const { need, votes, status } = operation
  const { title, letter, withLeader } = QUORUM_LABELS[kind]
  const hasTooFew = status !== 'pending' && countVotes(members, votes) < need
  // Beside a finished read, a write quorum that is still growing would look like a failure of the overlap.
  const isOvertaken = status === 'pending' && kind === 'write' && shown.get?.status === 'ok'
  const writeBack = kind === 'write' ? shown.put?.writeBack : undefined
  const label =
    scheme === 'leader'
      ? { title: withLeader, size: '' }
      : {
          title: hasTooFew
            ? `No ${kind} quorum`
            : writeBack
              ? `Write-back by ${truncateLabel(writeBack.client, 8)}`
              : isOvertaken
                ? 'Incomplete write quorum'
                : title,
          size: `${letter} = ${votes ? formatCount(need, 'vote') : need}`,
        }
  const before = earlier[verb]?.id === operation.id ? membersOf(earlier) : []
  const content = { ...label, members, earlier: members.filter((name) => before.includes(name)) }
  return [{ ...(writeBack ? layOutRegionWithoutCard : layOutQuorumRegion)(card, content, layout), need }]
}

/**
 * Returns the replicas that are in both quorums. A replica that responded before it stored the put does not count,
 * because the get did not see the new value there.
 */
function findSharedReplicas(frame: Frame, { key = '', put, get }: DisplayedPutAndGet): QuorumNodeName[] {
  if ([put?.writeBack ? undefined : put, get].some((one) => one && one.status !== 'ok' && one.status !== 'pending'))
    return []
  const missed = findWriteMissedByRead(frame, get)
  return writeQuorumOf(put).filter((name) => {
    const copy = asQuorumReplicaState(frame.state(name))?.copies[key]
    return (
      readQuorumOf(get).includes(name) && findWhyReplicaWasNotRead(frame, get, missed, name, copy) !== 'updatedSince'
    )
  })
}

/** Returns the areas of each replica's circle and of the text below it. */
function replicaBoundsOf({ positions, radius, cell }: QuorumStageLayout): PixelRect[] {
  return [...positions.values()].flatMap((at) => [
    rectCenteredAt(at, 2 * radius),
    { x: at.x + cell.x, y: at.y + radius, width: cell.width, height: cell.y + cell.height - radius },
  ])
}

const ROW_CAPTION = { left: 32, gap: 12, maxKeyLength: 8 } as const

/** Names the key and N in the left margin, if the margin is wide enough. */
function layOutRowCaption({ shown, participants, layout }: QuorumDrawingContext) {
  const { key } = shown
  const [first] = layout.positions.values()
  if (key === undefined || first === undefined) return undefined
  const title = `Replicas of ${truncateLabel(key, ROW_CAPTION.maxKeyLength)}`
  const maxWidth = first.x + layout.cell.x - ROW_CAPTION.left - ROW_CAPTION.gap
  if (estimateTextWidth(title, layout.captionSize) > maxWidth) return undefined
  return { title, size: `N = ${participants.replicas.length}`, at: { x: ROW_CAPTION.left, y: first.y - 6 } }
}

/** The size of one tooth of the zigzag line. */
const TOOTH = { height: 11, width: 4 } as const
/** The gap between the line and the label of a side. */
const LABEL_GAP = 11

/** Returns one line between each pair of neighboring sides of the partition, with the labels of both sides. */
function layOutPartitionLines(sides: readonly LabeledPartitionSide[], layout: QuorumStageLayout) {
  const { partitionXs, lanes, headerY, spacing, captionSize } = layout
  const y = headerY ?? lanes.write.labelY
  const hasSpaceForWord = headerY !== undefined && spacing > 70
  return partitionXs.map((x, i) => ({
    x,
    path: zigzagPath(x, y - 8, lanes.read.outerY),
    labels: sides.slice(i, i + 2).map(({ letter }, side) => {
      const text = hasSpaceForWord ? `Side ${letter}` : letter
      const width = estimateTextWidth(text, captionSize)
      return { text, bounds: rectCenteredAt({ x: x + (2 * side - 1) * (LABEL_GAP + width / 2), y }, width, 16) }
    }),
  }))
}

function zigzagPath(x: number, top: number, bottom: number): string {
  const points = range(top, bottom, TOOTH.height).map((y, i) => ({ x: x + (i % 2 === 0 ? -1 : 1) * TOOTH.width, y }))
  return `M${points.map(formatSvgPoint).join('L')}`
}
