import { bisect, range, sort, sum } from 'd3-array'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { pairValueForDisplay } from '../../../protocols/mapreduce/data/byteStrings.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import type { KeyValuePair, MapOutputPartition, MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { getCategoryStyleForIndex } from '../../../scene/graphics/categoryStyle.ts'
import { overlapArea, type PixelRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  type MessageDrawingModel,
  type MessageWithCandidatePositions,
  messageLabelWidth,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { type MessageTravelPath, pointOnTravelPath } from '../../../scene/graphics/travelPath.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import { findValuesForKey } from '../follow-word/wordEvents.ts'
import { tryParseAttemptId } from '../model/attempts.ts'
import { decodePairForDisplay } from '../model/emittedPairs.ts'
import { listWorkerNames } from '../model/jobViewModel.ts'
import { JOB_COLUMNS } from './columnWidths.ts'
import { listMessagesOfStep, MAX_JOB_LABEL_LENGTH, proposeControlMessages } from './controlMessages.ts'
import { findJobFigureBox } from './jobLayout.ts'
import { findLaneOfMessage, type JobFigureShapes } from './messageCurves.ts'
import { createTokenForPair } from './text/flowTokens.ts'

const MAX_LISTED_PAIRS = 3
/** A label may reach this far into the margins. */
const LABEL_OVERHANG = 10
/** If more partitions than this are in flight, only the current message and the next message keep their labels. */
const MAX_LABELED_MESSAGES = 10
/** The positions to try for a pair. The best position is a little past the middle of its lane. */
const PAIR_POSITIONS = sort(range(0.08, 0.92, 0.02), (t) => Math.abs(t - 0.64))
/** With more lanes than this, a pair covers another lane wherever it rests. */
const MAX_AVOIDED_LANES = 16
/** A pair treats a lane that carries other pairs or the marked key as a band of this width. */
const BUSY_LANE_WIDTH = 24
/** A pair keeps clear of a square of this size around each end of its lane. */
const LANE_END_SIZE = 64
/** The style sheet enlarges a pair with the marked key to about this size, if the lanes are long enough. */
const LARGE_PAIR = { widthFactor: 1.8, height: 52, minLaneWidth: 360 } as const
const SMALL_PAIR = { widthFactor: 1.1, height: 36 } as const

/** The key that the figure marks in every phase, because the user follows it or the headline quotes it. */
export interface MarkedJobKey {
  readonly word: string
  /** Whether the narration is about this key. Other messages are then dimmed. */
  readonly isNarrated: boolean
}

/**
 * Lays out the messages in flight. A small shuffled partition has one capsule for each pair. A message whose label
 * would cover a box, a heading, a worker's name or another label becomes a dot.
 *
 * @param hasHeadline whether a key step's headline is shown. Control messages of other events are then dots.
 */
export function layOutJobMessages(
  frame: Frame<MapReduceState>,
  shapes: JobFigureShapes,
  marked: MarkedJobKey | undefined,
  hasHeadline: boolean,
): MessageDrawingModel<MessageTravelPath>[] {
  const { layout, chips, workers, titles, replicas } = shapes
  const all = hasHeadline ? messagesByImportance(frame) : listMessagesOfStep(frame)
  const pieces = all.flatMap((visible) => {
    const message = visible.record.message as MapReduceMessage
    const lane = findLaneOfMessage(message, shapes)
    return message.kind === 'piece' && lane ? { visible, message, lane } : []
  })
  const isCrowded = pieces.length > MAX_LABELED_MESSAGES
  // Other labels keep clear of the one enlarged pair.
  const largePair: PixelRect[] = []
  const pairs = pieces.flatMap(({ visible, message, lane }): MessageWithCandidatePositions<MessageTravelPath>[] => {
    const contents = message.piece
      ? capsulesOfPartition(message.piece, layout.columns.lanes.width, marked?.word)
      : [{ label: mapReduceMessageLabel(message), key: undefined }]
    const isMarked = (key: string | undefined) => key !== undefined && key === marked?.word
    const [first] = contents
    const isDimmed = marked?.isNarrated && !isMarked(first?.key)
    const look = isDimmed ? { ...visible.look, tone: 'waiting' as const } : visible.look
    const keepsLabel = look.tone !== 'waiting' && (visible === all[0] || look.tone === 'next')
    const style = message.piece && getCategoryStyleForIndex(tryParseAttemptId(message.reducer)?.task ?? 0)
    const words = distinctItems(contents.flatMap(({ key }) => key ?? []))
    const isLarge =
      first !== undefined &&
      isMarked(first.key) &&
      largePair.length === 0 &&
      layout.columns.lanes.width >= LARGE_PAIR.minLaneWidth
    const emphasisOf = (key: string | undefined, position: number) =>
      isLarge && position === 0 ? 'marked large' : isMarked(key) ? 'marked' : ''
    let firstPlaces: (PixelRect & { rest: number })[] | undefined
    const placesOf = (label: string, position: number) => {
      firstPlaces ??= listPlacesForPair(lane, first?.label ?? label, isLarge, shapes)
      if (position === 0) return firstPlaces
      // The path is solid up to the first pair, so the other pairs stay behind that pair if they can.
      const front = firstPlaces[0]?.rest ?? 1
      return sort(listPlacesForPair(lane, label, false, shapes), ({ rest }) => Number(rest > front))
    }
    if (isLarge) largePair.push(...placesOf(first.label, 0).slice(0, 1))
    return contents.map(({ label, key }, position) => ({
      record: visible.record,
      look,
      label,
      words,
      ...(style && { variant: `pair reducer${style} position${position} ${emphasisOf(key, position)}` }),
      hasDiamond: isLarge && position === 0 && look.tone !== 'lost',
      obstacles: isLarge && position === 0 ? [] : largePair,
      small: !keepsLabel && (isCrowded || layout.scale === 'tiles'),
      candidates: () =>
        candidatePositionsAlongPaths(
          [lane],
          placesOf(label, position).map(({ rest }) => rest),
        ),
    }))
  })
  const onLanes = new Set(pieces.map(({ visible }) => visible))
  const others = layout.hasNodes ? all.filter((visible) => !onLanes.has(visible)) : []
  const controls = proposeControlMessages(others, shapes, listWorkerNames(frame), {
    showsNext: !hasHeadline && all[0]?.look.tone === 'next',
    isDimmed: marked?.isNarrated === true,
  })
  // The replicas take the place of the map tasks.
  const columns = JOB_COLUMNS.filter((column) => column !== 'lanes' && (column !== 'map' || replicas.length === 0))
  const boxes = columns.flatMap((column) =>
    range(Math.max(layout.rows.length, layout.reduceRows.length)).flatMap(
      (i) => findJobFigureBox(layout, column, i) ?? [],
    ),
  )
  return placeMessages([...pairs, ...controls.map((control) => ({ ...control, obstacles: largePair }))], {
    obstacles: [
      ...chips,
      ...workers.filter(({ label }) => label.top > 0).map(({ box, label }) => ({ ...box, height: label.top })),
      ...titles.flatMap((title) => [title, title.bar]),
      ...replicas,
      ...boxes,
    ],
    area: { left: -LABEL_OVERHANG, right: layout.space.width + LABEL_OVERHANG },
    maxLabelLength: MAX_JOB_LABEL_LENGTH,
  })
}

const samplePath = cacheByIdentity((path: MessageTravelPath) =>
  range(0, 1, 0.02).map((t) => pointOnTravelPath(path, t)),
)

/**
 * Returns the places for a pair's label, starting with those where it covers the least of the other lanes and of the
 * ends of its own lane. The enlarged pair avoids only the lanes of its key, so that it stays near the middle of the figure.
 */
function listPlacesForPair(curve: MessageTravelPath, label: string, isLarge: boolean, shapes: JobFigureShapes) {
  const { widthFactor, height } = isLarge ? LARGE_PAIR : SMALL_PAIR
  const lanes = shapes.shuffle.filter((lane) => lane.curve !== curve && (lane.hasMarkedKey || !isLarge))
  const avoided = (lanes.length > MAX_AVOIDED_LANES ? [] : lanes).flatMap((lane) =>
    samplePath(lane.curve).map((point) =>
      rectCenteredAt(point, lane.status === 'moving' || lane.hasMarkedKey ? BUSY_LANE_WIDTH : 2),
    ),
  )
  avoided.push(...[0, 1].map((t) => rectCenteredAt(pointOnTravelPath(curve, t), LANE_END_SIZE)))
  const places = PAIR_POSITIONS.map((rest) => ({
    rest,
    ...rectCenteredAt(pointOnTravelPath(curve, rest), messageLabelWidth(label) * widthFactor, height),
  }))
  // Only the squares at about the same height can overlap a place.
  const tops = avoided.sort((a, b) => a.y - b.y).map(({ y }) => y)
  const squaresNear = ({ y, height }: PixelRect) =>
    avoided.slice(bisect(tops, y - LANE_END_SIZE), bisect(tops, y + height))
  return sort(places, (place) => squaresNear(place).reduce((area, square) => area + overlapArea(place, square), 0))
}

/**
 * Returns a label for each pair of a partition, starting with the marked key. If the pairs do not fit on the lane, one
 * label stands for all of them.
 */
function capsulesOfPartition(
  { data, records }: MapOutputPartition,
  laneWidth: number,
  markedKey: string | undefined,
): { label: string; key: string | undefined }[] {
  const capsuleOf = (pair: KeyValuePair) => ({ label: createTokenForPair(pair, 'solid').text, key: pair[0] })
  const pairs = records > MAX_LISTED_PAIRS ? [] : parsePairs(data).map(decodePairForDisplay)
  const each = pairs.map(capsuleOf).sort((a, b) => Number(b.key === markedKey) - Number(a.key === markedKey))
  const fits = (labels: typeof each) => sum(labels, ({ label }) => messageLabelWidth(label) + 8) <= laneWidth
  if (each.length > 0 && fits(each)) return each
  const count = formatCountWithSeparators(records, 'pair')
  const [value] = markedKey === undefined ? [] : findValuesForKey(data, encodeUtf8(markedKey))
  if (markedKey === undefined || value === undefined) return [{ label: count, key: undefined }]
  const first = capsuleOf([markedKey, pairValueForDisplay(value)])
  const label = `${first.label} +${records - 1}`
  return [{ label: fits([{ ...first, label }]) ? label : count, key: markedKey }]
}
