import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { keyAsText } from '../../../protocols/mapreduce/data/keys.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair } from '../../../protocols/mapreduce/text/phrases.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  DEFAULT_POSITIONS_ON_PATH,
  type DrawnMessage,
  type MessageToPlace,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import { findValuesForKey } from '../follow-word/wordEvents.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import { boxAtJobColumnAndRow, type JobLayout } from './jobLayout.ts'
import { type JobMessageEndpointPositions, jobMessageCurve } from './messageCurves.ts'
import { findJobMessagePath, shortJobMessageLabel } from './messageEndpoints.ts'
import { layOutPartitionPairs, layOutPartitionRows } from './partitionRows.ts'

/** A longer label does not fit between the columns. */
const MAX_LABEL_LENGTH = 16
/** If more messages than this are in flight, only the current message and the next message keep their labels. */
const MAX_LABELED_MESSAGES = 10

/**
 * Lays out the messages in flight. If possible, each message's label is placed so that it covers no other label and no
 * node.
 */
export function layOutJobMessages(
  frame: Frame<MapReduceState>,
  viewModel: JobViewModel,
  anchors: JobMessageEndpointPositions,
  followed?: FollowedWord,
): DrawnMessage[] {
  const { layout, chips, titles } = anchors
  const shown = messagesByImportance(frame).filter(
    ({ record }) => layout.hasNodes || (record.message as MapReduceMessage).kind === 'piece',
  )
  const crowded =
    shown.filter(({ record }) => !isHeartbeat(record.message as MapReduceMessage)).length > MAX_LABELED_MESSAGES
  const routes = shown.map(({ record, look: defaultLook }, i): MessageToPlace => {
    const message = record.message as MapReduceMessage
    const own = followed && labelForFollowedWord(message, followed.word)
    const look = followed?.isNarrated && own === undefined ? { ...defaultLook, tone: 'waiting' as const } : defaultLook
    const keepsLabel = look.tone !== 'waiting' && (i === 0 || look.tone === 'next')
    const curve = jobMessageCurve(findJobMessagePath({ from: record.from, to: record.to, message }, viewModel), anchors)
    return {
      record,
      look,
      label: own ?? capsuleLabel(message),
      words: own === undefined ? keysIn(message) : [...new Set([followed?.word ?? '', ...keysIn(message)])],
      small: !keepsLabel && (crowded || layout.scale === 'tiles' || isHeartbeat(message)),
      mayOverlap: true,
      candidates: () => candidatePositionsAlongPaths([curve], CANDIDATE_POSITIONS),
    }
  })
  const weighted = (weight: number, boxes: readonly PixelRect[]) => boxes.map((box) => ({ ...box, weight }))
  return placeMessages(routes, {
    zoom: layout.zoom,
    obstacles: [
      ...chips.values(),
      ...weighted(5, titles),
      ...weighted(4, textBesideShuffle(viewModel, layout)),
      ...weighted(0.3, boxesWithText(viewModel, layout)),
    ],
    area: { left: 2, right: layout.size.width - 2 },
    maxLabelLength: MAX_LABEL_LENGTH,
  })
}

function isHeartbeat({ kind }: MapReduceMessage): boolean {
  return kind === 'ping' || kind === 'pong' || kind === 'heartbeat'
}

/** Returns the keys in a shuffle message that has at most three pairs, and no keys for any other message. */
function keysIn(message: MapReduceMessage): readonly string[] {
  if (message.kind !== 'piece' || message.piece === null || message.piece.records > 3) return []
  return [...new Set(parsePairs(message.piece.data).map(([word]) => keyAsText(word)))]
}

/**
 * Returns the followed word with its values in a shuffle message, or undefined if the message does not contain the
 * word.
 */
function labelForFollowedWord(message: MapReduceMessage, word: string): string | undefined {
  if (message.kind !== 'piece' || message.piece === null) return undefined
  const values = findValuesForKey(message.piece.data, encodeUtf8(word))
  return values.length === 0 ? undefined : `${word} ${values.map(pairValueForDisplay).join(', ')}`
}

/** Returns the label of a message. A shuffle message lists its pairs if they fit, and otherwise gives their number. */
function capsuleLabel(message: MapReduceMessage): string {
  if (message.kind !== 'piece' || message.piece === null)
    return shortJobMessageLabel(message, mapReduceMessageLabel(message))
  if (message.piece.records > 3) return `${message.piece.records.toLocaleString('en')} pairs`
  const words = parsePairs(message.piece.data).map(([word, value]) =>
    formatKeyValuePair(keyAsText(word), pairValueForDisplay(value)),
  )
  const all = words.join(', ')
  return all.length <= MAX_LABEL_LENGTH ? all : formatCount(message.piece.records, 'pair')
}

/** Returns the boxes that contain text. Message labels should avoid covering them. */
function boxesWithText({ splits, maps, reduces }: JobViewModel, layout: JobLayout): PixelRect[] {
  const boxes = [
    ...splits.map(({ index }) => boxAtJobColumnAndRow(layout, 'split', index)),
    ...maps.map(({ index }) => boxAtJobColumnAndRow(layout, 'map', index)),
    ...maps.map(({ index, partitions }) => partitions && boxAtJobColumnAndRow(layout, 'partition', index)),
    ...reduces.map(({ index }) => boxAtJobColumnAndRow(layout, 'reduce', index)),
  ]
  return boxes.filter((box) => box !== undefined)
}

/**
 * Returns the text areas on both sides of the gap between the partitions and the reducers. A message label is wider
 * than this gap, so it needs these areas as obstacles to avoid.
 */
function textBesideShuffle({ maps, reduces }: JobViewModel, layout: JobLayout): PixelRect[] {
  const height = layout.fontSizes.mono
  const pairs = maps.flatMap((map) =>
    layOutPartitionRows(map, layout).flatMap((row) => {
      const partition = map.partitions?.[row.reducer]
      return partition === undefined ? [] : layOutPartitionPairs(partition, row, layout)
    }),
  )
  return [
    ...pairs.map(({ x, y, width }) => ({ x, y: y - height, width, height })),
    ...reduces.flatMap(({ index }) => boxAtJobColumnAndRow(layout, 'reduce', index) ?? []),
  ]
}

/** The word that the user follows. While the narration is about this word, other messages are dimmed. */
export interface FollowedWord {
  readonly word: string
  readonly isNarrated: boolean
}

/** The positions to try for a message's label, as fractions of the message's path, best first. */
const CANDIDATE_POSITIONS = [...DEFAULT_POSITIONS_ON_PATH, 0.22, 0.78, 0.14, 0.86, 0.3, 0.7, 0.38, 0.62, 0.46, 0.54]
