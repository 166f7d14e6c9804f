import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import type { MapReduceMessage } from '../../../protocols/mapreduce/messages.ts'
import type { KeyValuePair, MapOutputPartition, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { formatKeyValuePair } from '../../../protocols/mapreduce/text/phrases.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  DEFAULT_LABEL_POSITIONS_ON_PATH,
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import { findValuesForKey } from '../follow-word/wordEvents.ts'
import { decodePairForDisplay } from '../model/emittedPairs.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { JobColumn } from './columnWidths.ts'
import { findJobFigureBox, type JobLayout } from './jobLayout.ts'
import type { JobFigureShapes } from './messageCurves.ts'
import { curveOfJobMessage } from './messageCurves.ts'
import { findJobMessageSourceAndTarget, shortJobMessageLabel } from './messageEndpoints.ts'
import { layOutPartitionPairs, layOutPartitionRows } from './partitionRows.ts'

const MAX_LISTED_PAIRS = 3
/** The maximum number of characters in a message's label. A longer label does not fit between the columns. */
const MAX_LABEL_LENGTH = 16
/** If more messages than this are in flight, only the current message and the next message keep their labels. */
const MAX_LABELED_MESSAGES = 10

/**
 * Lays out the messages in flight. If possible, each message's label is placed so that it covers no other label and no
 * node.
 */
export function layOutJobMessages(
  frame: Frame<MapReduceState>,
  shapes: JobFigureShapes,
  followed?: FollowedWordStatus,
): MessageDrawingModel[] {
  const { viewModel, layout, chips, titles } = shapes
  const shown = messagesByImportance(frame).filter(
    ({ record }) => layout.hasNodes || (record.message as MapReduceMessage).kind === 'piece',
  )
  const crowded =
    shown.filter(({ record }) => !isHeartbeat(record.message as MapReduceMessage)).length > MAX_LABELED_MESSAGES
  const routes = shown.map(({ record, look: defaultLook }, i): MessageWithCandidatePositions => {
    const message = record.message as MapReduceMessage
    const partition = message.kind === 'piece' ? message.piece : null
    const own = followed && partition ? labelForFollowedWord(partition, followed.word) : undefined
    const look = followed?.isNarrated && own === undefined ? { ...defaultLook, tone: 'waiting' as const } : defaultLook
    const keepsLabel = look.tone !== 'waiting' && (i === 0 || look.tone === 'next')
    const curve = curveOfJobMessage(findJobMessageSourceAndTarget({ ...record, message }, viewModel), shapes)
    return {
      record,
      look,
      label: own ?? (partition ? formatPartitionLabel(partition) : shortJobMessageLabel(message)),
      words: [
        ...new Set([...(followed && own ? [followed.word] : []), ...listedPairsOf(partition).map(([key]) => key)]),
      ],
      small: !keepsLabel && (crowded || layout.scale === 'tiles' || isHeartbeat(message)),
      mayOverlap: true,
      candidates: () => candidatePositionsAlongPaths([curve], CANDIDATE_POSITIONS),
    }
  })
  const weighted = (weight: number, boxes: readonly PixelRect[]) => boxes.map((box) => ({ ...box, weight }))
  return placeMessages(routes, {
    zoom: layout.zoom,
    obstacles: [
      ...chips,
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

/** Returns the pairs of a shuffled partition, or no pairs if it has too many to list in a label. */
function listedPairsOf(partition: MapOutputPartition | null): KeyValuePair[] {
  return partition === null || partition.records > MAX_LISTED_PAIRS
    ? []
    : parsePairs(partition.data).map(decodePairForDisplay)
}

/** Returns the followed word with its values in a shuffled partition, or undefined if the partition lacks the word. */
function labelForFollowedWord({ data }: MapOutputPartition, word: string): string | undefined {
  const values = findValuesForKey(data, encodeUtf8(word))
  return values.length === 0 ? undefined : `${word} ${values.map(pairValueForDisplay).join(', ')}`
}

/** Lists the pairs of a shuffled partition if they fit into a label, and otherwise gives their number. */
function formatPartitionLabel(partition: MapOutputPartition): string {
  const list = listedPairsOf(partition)
    .map((pair) => formatKeyValuePair(...pair))
    .join(', ')
  const fits = partition.records <= MAX_LISTED_PAIRS && list.length <= MAX_LABEL_LENGTH
  return fits ? list : formatCountWithSeparators(partition.records, 'pair')
}

/** Returns the boxes that contain text. Message labels should avoid covering them. */
function boxesWithText({ splits, maps, reduces }: JobViewModel, layout: JobLayout): PixelRect[] {
  const finished = maps.filter(({ partitions }) => partitions !== undefined)
  return Object.entries({ split: splits, map: maps, partition: finished, reduce: reduces }).flatMap(([column, items]) =>
    items.flatMap(({ index }) => findJobFigureBox(layout, column as JobColumn, index) ?? []),
  )
}

/**
 * Returns the text areas on both sides of the gap between the partitions and the reducers. A message label is wider
 * than this gap, so it must be placed where it does not cover this text.
 */
function textBesideShuffle({ maps, reduces }: JobViewModel, layout: JobLayout): PixelRect[] {
  const height = layout.fontSizes.mono
  const pairs = maps.flatMap((map) =>
    layOutPartitionRows(map, layout).flatMap((row) => layOutPartitionPairs(row, layout)),
  )
  return [
    ...pairs.map(({ x, y, width }) => ({ x, y: y - height, width, height })),
    ...reduces.flatMap(({ index }) => findJobFigureBox(layout, 'reduce', index) ?? []),
  ]
}

/** The word that the user follows. While the narration is about this word, other messages are dimmed. */
export interface FollowedWordStatus {
  readonly word: string
  readonly isNarrated: boolean
}

/** The positions to try for a message's label, as fractions of the message's path, best first. */
const CANDIDATE_POSITIONS = [
  ...DEFAULT_LABEL_POSITIONS_ON_PATH,
  0.22,
  0.78,
  0.14,
  0.86,
  0.3,
  0.7,
  0.38,
  0.62,
  0.46,
  0.54,
]
