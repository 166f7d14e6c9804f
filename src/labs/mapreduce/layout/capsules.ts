import type { MessageId } from '../../../engine/kernel/instruction.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { decodeUtf8, displayPairValue, encodeUtf8 } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import { formatKeyValuePair } from '../../../protocols/mapreduce/text/phrases.ts'
import { type BezierCurve, pointOnCurve } from '../../../scene/graphics/geometry.ts'
import { byMessageImportance, type MessageAppearance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import { findValuesForKey } from '../follow-word/wordEvents.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { type FigureRect, type JobLayout, jobCellBox } from './jobLayout.ts'
import { type JobMessageAnchors, jobMessageCurve } from './messageCurves.ts'
import { findJobMessagePath, shortJobMessageLabel } from './messageEndpoints.ts'
import { layOutPartitionPairs, layOutPartitionRows } from './partitionRows.ts'
import { truncateToCharCount } from './text/fitText.ts'

/** The height of a message capsule, the width of one character and the padding, in pixels before zoom. */
const CAPSULE = { height: 28, character: 9.05, padding: 22 } as const
/** A longer label does not fit between the columns. */
const MAX_LABEL_LENGTH = 16
/** If more messages than this are in flight, only the current message and the next message keep their labels. */
const MAX_LABELED_MESSAGES = 10

/**
 * Lays out the messages in flight. Each capsule is placed so that it covers no other capsule and no node, if possible.
 */
export function layOutJobMessages(
  frame: Frame<unknown>,
  viewModel: JobViewModel,
  anchors: JobMessageAnchors,
  followed?: FollowedWord,
): DrawnMessage[] {
  // Sort by importance, because capsules that are placed earlier get better positions.
  const order = visibleMessages(frame)
    .filter(({ record }) => anchors.layout.hasNodes || (record.message as MapReduceMessage).kind === 'piece')
    .sort((a, b) => byMessageImportance(a.look, b.look))
  const crowded =
    order.filter(({ record }) => !isHeartbeat(record.message as MapReduceMessage)).length > MAX_LABELED_MESSAGES
  const drawn = order.map(({ record, look: defaultLook }, i): UnplacedCapsule => {
    const message = record.message as MapReduceMessage
    const own = followed && labelForFollowedWord(message, followed.word)
    const look = followed?.isNarrated && own === undefined ? { ...defaultLook, tone: 'waiting' as const } : defaultLook
    const keepsLabel = look.tone !== 'waiting' && (i === 0 || look.tone === 'next')
    const small = !keepsLabel && (crowded || anchors.layout.scale === 'tiles' || isHeartbeat(message))
    const words = truncateToCharCount(own ?? capsuleLabel(message), MAX_LABEL_LENGTH)
    return {
      id: record.id,
      look,
      curve: jobMessageCurve(findJobMessagePath({ from: record.from, to: record.to, message }, viewModel), anchors),
      words,
      keys: own === undefined ? keysIn(message) : [...new Set([followed?.word ?? '', ...keysIn(message)])],
      small,
      width: small ? 11 : words.length * CAPSULE.character + CAPSULE.padding,
    }
  })
  const positions = placeCapsules(
    drawn,
    anchors,
    boxesWithText(viewModel, anchors.layout),
    textBesideShuffle(viewModel, anchors.layout),
  )
  return drawn
    .map(({ id, look, curve, words, keys, small, width }, i) => ({
      ...look,
      id,
      label: words,
      words: keys,
      curve,
      rest: positions[i] as number,
      width: width * anchors.layout.zoom,
      small,
    }))
    .reverse() // The most important message is drawn last, on top of the others.
}

interface UnplacedCapsule {
  readonly id: MessageId
  readonly look: MessageAppearance
  readonly curve: BezierCurve
  readonly words: string
  readonly keys: readonly string[]
  readonly small: boolean
  readonly width: number
}

function isHeartbeat({ kind }: MapReduceMessage): boolean {
  return kind === 'ping' || kind === 'pong' || kind === 'heartbeat'
}

/** Returns the keys in a shuffle message that has at most three pairs, and no keys for any other message. */
function keysIn(message: MapReduceMessage): readonly string[] {
  if (message.kind !== 'piece' || message.piece === null || message.piece.records > 3) return []
  return [...new Set(parsePairs(message.piece.data).map(([word]) => decodeUtf8(word)))]
}

/**
 * Returns the followed word with its values in a shuffle message, or undefined if the message does not contain the
 * word.
 */
function labelForFollowedWord(message: MapReduceMessage, word: string): string | undefined {
  if (message.kind !== 'piece' || message.piece === null) return undefined
  const values = findValuesForKey(message.piece.data, encodeUtf8(word))
  return values.length === 0 ? undefined : `${word} ${values.map(displayPairValue).join(', ')}`
}

/** Returns the label of a message. A shuffle message lists its pairs if they fit, and otherwise gives their number. */
function capsuleLabel(message: MapReduceMessage): string {
  if (message.kind !== 'piece' || message.piece === null)
    return shortJobMessageLabel(message, mapReduceMessageLabel(message))
  if (message.piece.records > 3) return `${message.piece.records.toLocaleString('en')} pairs`
  const words = parsePairs(message.piece.data).map(([word, value]) =>
    formatKeyValuePair(decodeUtf8(word), displayPairValue(value)),
  )
  const all = words.join(', ')
  return all.length <= MAX_LABEL_LENGTH ? all : formatCount(message.piece.records, 'pair')
}

/** Returns the boxes that contain text. A capsule should avoid covering them. */
function boxesWithText({ splits, maps, reduces }: JobViewModel, layout: JobLayout): FigureRect[] {
  const boxes = [
    ...splits.map(({ index }) => jobCellBox(layout, 'split', index)),
    ...maps.map(({ index }) => jobCellBox(layout, 'map', index)),
    ...maps.map(({ index, partitions }) => partitions && jobCellBox(layout, 'partition', index)),
    ...reduces.map(({ index }) => jobCellBox(layout, 'reduce', index)),
  ]
  return boxes.filter((box) => box !== undefined)
}

/** Returns the areas of the text on both sides of the shuffle gap, which is narrower than a capsule. */
function textBesideShuffle({ maps, reduces }: JobViewModel, layout: JobLayout): FigureRect[] {
  const height = layout.fontSizes.mono
  const pairs = maps.flatMap((map) =>
    layOutPartitionRows(map, layout).flatMap((row) => {
      const partition = map.partitions?.[row.reducer]
      return partition === undefined ? [] : layOutPartitionPairs(partition, row, layout)
    }),
  )
  return [
    ...pairs.map(({ x, y, width }) => ({ x, y: y - height, width, height })),
    ...reduces.flatMap(({ index }) => jobCellBox(layout, 'reduce', index) ?? []),
  ]
}

/** The word that the user follows. While the narration is about this word, other messages are dimmed. */
export interface FollowedWord {
  readonly word: string
  readonly isNarrated: boolean
}

/** The positions that a capsule may take, as fractions of its path, best first. */
const CANDIDATE_POSITIONS = [
  0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.22, 0.78, 0.14, 0.86, 0.1, 0.9, 0.3, 0.7, 0.38, 0.62, 0.46,
  0.54,
]

function placeCapsules(
  drawn: readonly UnplacedCapsule[],
  { layout, chips, titles }: JobMessageAnchors,
  words: readonly FigureRect[],
  data: readonly FigureRect[],
): number[] {
  const taken: FigureRect[] = []
  const fixed = [...chips.values()]
  return drawn.map(({ curve, small, width }) => {
    const [w, h] = [width * layout.zoom, (small ? 11 : CAPSULE.height) * layout.zoom]
    const boxAt = (t: number): FigureRect => {
      const { x, y } = pointOnCurve(curve, t)
      return { x: x - w / 2, y: y - h / 2, width: w, height: h }
    }
    let best = { rest: 0.5, cost: Number.POSITIVE_INFINITY }
    for (const rest of CANDIDATE_POSITIONS) {
      const box = boxAt(rest)
      const cost =
        10 * taken.reduce((sum, other) => sum + overlapArea(box, other), 0) +
        fixed.reduce((sum, other) => sum + overlapArea(box, other), 0) +
        5 * titles.reduce((sum, other) => sum + overlapArea(box, other), 0) +
        4 * data.reduce((sum, other) => sum + overlapArea(box, other), 0) +
        0.3 * words.reduce((sum, other) => sum + overlapArea(box, other), 0) +
        areaOutsideStage(box, layout.size.width)
      if (cost < best.cost) best = { rest, cost }
      if (cost === 0) break
    }
    taken.push(boxAt(best.rest))
    return best.rest
  })
}

/** Returns the area in which two boxes overlap, including a small margin around them. */
function overlapArea(a: FigureRect, b: FigureRect): number {
  const space = 3
  const wide = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x) + space
  const high = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y) + space
  return wide > 0 && high > 0 ? wide * high : 0
}

/** Returns the area of a box that lies beyond the left or right edge of the stage. */
function areaOutsideStage({ x, width, height }: FigureRect, stage: number): number {
  return (Math.max(0, 4 - x) + Math.max(0, x + width - stage + 4)) * height
}
