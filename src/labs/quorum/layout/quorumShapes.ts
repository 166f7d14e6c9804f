import { Frame } from '../../../engine/record/frame.ts'
import { maxOverItems, minOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { countVotes } from '../../../protocols/quorum/votes.ts'
import { estimateTextWidth, truncateLabel } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, type Point, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import {
  type DisplayedPutAndGet,
  displayedOperationsAt,
  readQuorumOf,
  writeQuorumOf,
} from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { findWhyReplicaWasNotRead } from '../model/replicaReadStatus.ts'
import { asQuorumReplicaState } from '../model/typedFrame.ts'
import { layOutQuorumClient } from './clientShapes.ts'
import { layOutQuorumMessages } from './messageCapsules.ts'
import { layOutPartitionLines } from './partitionLines.ts'
import { layOutPastMessages } from './pastMessages.ts'
import { layOutQuorumOverlaps, layOutQuorumRegion } from './quorumRegions.ts'
import { layOutQuorumReplicas, type QuorumDrawingContext } from './replicaShapes.ts'
import { findClientCard, type QuorumKind, type QuorumStageLayout, replicaCellOf } from './stageLayout.ts'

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
  const messages = toggles.messages ? layOutQuorumMessages(frame, layout, obstacles, read) : []
  const messageBounds = messages.map((message) => getMessageRectBetweenSteps(message, 1))
  return {
    layout,
    regions,
    overlaps: layOutQuorumOverlaps(shared, layout, findSharedReplicas(frame, earlier)),
    replicas: layOutQuorumReplicas(scene, shared),
    cards: layout.cards
      .map((card) => layOutQuorumClient(card, scene))
      // A client that writes and reads needs its lower card only when that card has an operation to show.
      .filter(({ kind, tone, isSecondary }) => kind === 'write' || tone !== 'idle' || !isSecondary),
    pastMessages: toggles.ways ? layOutPastMessages(frame, shown, layout, read, [...obstacles, ...messageBounds]) : [],
    messages,
    partitionLines,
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
  const { need, votes, status } = operation
  const { title, letter, withLeader } = QUORUM_LABELS[kind]
  const hasTooFew = status !== 'pending' && countVotes(members, votes) < need
  const label =
    scheme === 'leader'
      ? { title: withLeader, size: '' }
      : {
          title: hasTooFew ? `No ${kind} quorum` : title,
          size: `${letter} = ${votes ? formatCount(need, 'vote') : need}`,
        }
  const before = earlier[verb]?.id === operation.id ? membersOf(earlier) : []
  const content = { ...label, members, earlier: members.filter((name) => before.includes(name)) }
  return [{ ...layOutQuorumRegion(card, content, layout), need }]
}

/**
 * Returns the replicas that are in both quorums. A replica that responded before it stored the put does not count,
 * because the get did not see the new value there.
 */
function findSharedReplicas(frame: Frame, { key = '', put, get }: DisplayedPutAndGet): QuorumNodeName[] {
  if ([put, get].some((one) => one && one.status !== 'ok' && one.status !== 'pending')) return []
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

const ROW_CAPTION = { left: 32, gap: 12, maxKeyLength: 8, minHeightForRule: 300 } as const

/** Returns the lines that say whether the quorums must overlap. Only unweighted quorums compare W + R with N. */
function describeOverlapRule({ shown, participants, scheme, votes, sloppy, ...sizes }: QuorumDrawingContext) {
  if (scheme !== 'quorum' || votes) return undefined
  const [w, r, n] = [shown.put?.need ?? sizes.w, shown.get?.need ?? sizes.r, participants.replicas.length]
  const sign = w + r > n ? '>' : '≤'
  const consequence =
    w + r <= n
      ? ['so quorums can', 'be disjoint']
      : sloppy
        ? ['but the quorums', 'are sloppy']
        : ['so the quorums', 'must overlap']
  return { inequalities: [`W + R ${sign} N`, `${w} + ${r} ${sign} ${n}`], consequence }
}

/** The space that the overlap rule needs beside the read quorum. */
const RULE_CORNER = { width: 240, height: 130 } as const

/** Returns the middle of the corner below the replicas that a lone reader does not ask, if the rule fits there. */
function findCornerBesideReadQuorum({ participants, layout }: QuorumDrawingContext): Point | undefined {
  const reader = layout.cards.find(({ centeredBelow }) => centeredBelow)
  if (reader === undefined || participants.sides.length > 0) return undefined
  const cells = layout.row.map((name) => replicaCellOf(name, layout))
  const asked = cells.filter((_, i) => participants.asked?.includes(layout.row[i] as QuorumNodeName))
  const taken = [...asked, rectCenteredAt(reader.at, reader.width)]
  const [first, last] = [cells[0], cells.at(-1)] as [PixelRect, PixelRect]
  const [top, bottom] = [first.y + first.height, layout.lanes.read.outerY]
  if (bottom - top < RULE_CORNER.height) return undefined
  const spans: [number, number][] = [
    [maxOverItems(taken, ({ x, width }) => x + width), last.x + last.width],
    [first.x, minOverItems(taken, ({ x }) => x)],
  ]
  const span = spans.find(([left, right]) => right - left >= RULE_CORNER.width)
  return span && { x: (span[0] + span[1]) / 2, y: (top + bottom) / 2 + 26 }
}

/**
 * Names the key and N in the left margin, if it is wide enough. The cards also show the key. The overlap rule appears
 * beside the read quorum, or else in the margin too.
 */
function layOutRowCaption(scene: QuorumDrawingContext) {
  const { shown, participants, layout } = scene
  const { key } = shown
  const [first] = layout.positions.values()
  if (key === undefined || first === undefined) return undefined
  const title = `Replicas of ${truncateLabel(key, ROW_CAPTION.maxKeyLength)}`
  const maxWidth = first.x + layout.cell.x - ROW_CAPTION.left - ROW_CAPTION.gap
  const fits = (text: string) => estimateTextWidth(text, layout.captionSize) <= maxWidth
  if (!fits(title)) return undefined
  const rule = layout.height >= ROW_CAPTION.minHeightForRule ? describeOverlapRule(scene) : undefined
  const size = `N = ${participants.replicas.length}`
  const at = { x: ROW_CAPTION.left, y: first.y - 6 }
  const corner = findCornerBesideReadQuorum(scene)
  if (rule && corner) {
    const consequence = [rule.consequence.join(' ')]
    return { title, size, at, rule: { ...rule, consequence, at: corner, fontSize: 32, anchor: 'middle' as const } }
  }
  const fontSize = Math.min(24, maxWidth / 6)
  const inMargin = rule && { ...rule, at: { ...at, y: at.y + 104 }, fontSize, anchor: 'start' as const }
  return { title, size, at, rule: rule?.consequence.every(fits) ? inMargin : undefined }
}
