import type { Frame } from '../../../engine/record/frame.ts'
import { type MapReduceMessage, mapReduceMessageLabel } from '../../../protocols/mapreduce/messages.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import type { RoundedPolyline } from '../../../scene/graphics/travelPath.ts'
import { byMessageImportance, type MessageAppearance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import { blockIdOfMessage } from '../model/currentBlock.ts'
import type { DatanodeShape } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import { findHdfsRouteEnds, type HdfsRouteEnds } from './messageRoutes.ts'

/** The dimensions of a message capsule, in pixels before zoom. */
const CAPSULE = { height: 28, character: 9.05, padding: 24, gap: 8, lane: 33 } as const
const DOT = 11

/** The positions that a capsule may take, as fractions of the horizontal segment of its path, best first. */
const CANDIDATE_POSITIONS = [0.5, 0.4, 0.6, 0.25, 0.75, 0.1, 0.9, 0, 1]

interface InFlightMessage extends HdfsRouteEnds {
  readonly id: number
  readonly look: MessageAppearance
  readonly words: string
  readonly isData: boolean
  readonly isRoutine: boolean
}

/**
 * Lays out the messages in flight. All of them pass through the corridor between the namenode and the racks. Each
 * capsule gets a position there that touches no other capsule. If no position is free, the message is drawn as a dot.
 */
export function layOutHdfsMessages(
  frame: Frame<unknown>,
  layout: HdfsLayout,
  datanodes: readonly DatanodeShape[],
  layers: { readonly heartbeats: boolean },
): DrawnMessage<RoundedPolyline>[] {
  const maxLabelLength = Math.floor((layout.size.width / layout.zoom - 60) / CAPSULE.character)
  const busy: number[] = []
  const inFlight = visibleMessages(frame)
    .sort((a, b) => byMessageImportance(a.look, b.look))
    .map(({ record, look }): InFlightMessage => {
      const message = record.message as MapReduceMessage
      const words = mapReduceMessageLabel(message)
      return {
        id: record.id,
        look,
        ...findHdfsRouteEnds(
          { from: record.from, to: record.to, block: blockIdOfMessage(message) },
          layout,
          datanodes,
          busy,
        ),
        words: words.length > maxLabelLength ? `${words.slice(0, maxLabelLength - 1)}…` : words,
        isData: 'data' in message && message.data !== null,
        isRoutine: ['heartbeat', 'ping', 'pong'].includes(message.kind) && look.tone !== 'told',
      }
    })
  // Heartbeats are hidden while the narration is about a message in flight.
  const hasNarrated = inFlight.some(({ look }) => look.tone === 'told')
  const shown = inFlight.filter(({ isRoutine }) => !isRoutine || (layers.heartbeats && !hasNarrated))
  const drawn = [1, 2, 3].map((lanes) => placeInLanes(shown, lanes, layout))
  // Pick the arrangement that shows the most labels. On a tie, fewer lanes look less cluttered.
  const words = (messages: readonly DrawnMessage<RoundedPolyline>[]) => messages.filter(({ small }) => !small).length
  return drawn.reduce((a, b) => (words(b) > words(a) ? b : a)).reverse()
}

function placeInLanes(
  inFlight: readonly InFlightMessage[],
  lanes: number,
  { corridor, zoom, size }: HdfsLayout,
): DrawnMessage<RoundedPolyline>[] {
  const pitch = (corridor.bottom - corridor.top) / lanes
  const ys = Array.from({ length: lanes }, (_, i) => corridor.top + (i + 0.5) * pitch)
  const hasSpace = pitch >= CAPSULE.lane * zoom || lanes === 1
  const taken: { x: number; y: number; width: number }[] = []
  // The vertical segments of the paths, which capsules should not cover.
  const verticalSegments = inFlight.map(({ id, from, to }) => ({
    id,
    xs: [(from.at(-1) as Point).x, (to[0] as Point).x],
  }))
  return inFlight.map(({ id, look, from, to, words, isData, isRoutine }): DrawnMessage<RoundedPolyline> => {
    const width = (words.length * CAPSULE.character + CAPSULE.padding) * zoom
    const [start, end] = [(from.at(-1) as Point).x, (to[0] as Point).x]
    const places = ys.flatMap((y) => CANDIDATE_POSITIONS.map((rest) => ({ rest, y, x: start + (end - start) * rest })))
    const isFree = ({ x, y }: { x: number; y: number }) =>
      x - width / 2 >= 4 &&
      x + width / 2 <= size.width - 4 &&
      taken.every((other) => other.y !== y || Math.abs(other.x - x) >= (other.width + width) / 2 + CAPSULE.gap * zoom)
    const isClear = ({ x }: { x: number }) =>
      verticalSegments.every((other) => other.id === id || other.xs.every((at) => Math.abs(at - x) > width / 2 + 2))
    const free = isRoutine || !hasSpace ? [] : places.filter(isFree)
    const found = free.find(isClear) ?? free[0]
    const { rest, y, x } = found ?? { rest: 0.5, y: ys[0] as number, x: 0 }
    if (found !== undefined) taken.push({ x, y, width })
    const corners = [...from, { x: start, y }, { x: end, y }, ...to]
    return {
      ...look,
      id,
      label: words,
      curve: { corners },
      rest: toPathFraction(corners, from.length, rest),
      width: found === undefined ? DOT * zoom : width,
      small: found === undefined,
      isData,
    }
  })
}

/** Converts a position on segment number `part` into a fraction of the whole path. */
function toPathFraction(corners: readonly Point[], part: number, rest: number): number {
  const lengths = corners.slice(1).map(({ x, y }, i) => {
    const before = corners[i] as Point
    return Math.hypot(x - before.x, y - before.y)
  })
  const sum = (some: readonly number[]) => some.reduce((all, length) => all + length, 0)
  return (sum(lengths.slice(0, part)) + rest * (lengths[part] as number)) / Math.max(1, sum(lengths))
}
