import { sort, ticks } from 'd3-array'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  isRectClearOfObstacles,
  type PixelRect,
  pointOnCurve,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import { DEFAULT_LABEL_POSITIONS_ON_PATH } from '../../../scene/graphics/messagePlacement.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'
import { type MessageTravelPath, pointOnTravelPath } from '../../../scene/graphics/travelPath.ts'
import type { HdfsLayout } from './hdfsLayout.ts'
import type { HopShape } from './messageRoutes.ts'

/** All lines of one kind, and the name of that kind. */
interface NamedLines {
  readonly text: string
  /** Control lines are `plain`. */
  readonly tone: Tone
  readonly routes: readonly BezierCurve[]
}

export const LINE_CAPTION_FONT_SIZE = 15

/** The positions of the packets on a hop, from the oldest packet to the newest. */
export const PACKET_POSITIONS = [0.76, 0.5, 0.24]

/** In sizes of a number. The inside of an arc comes first, which leaves the space above the arc to the caption. */
const HOP_NUMBER_OFFSETS = [
  [0, 1],
  [0, 1.4],
  [-1, 0],
  [0, -1],
  [1, 0],
  [-2.4, 0],
  [0, -2.4],
] as const

/** Numbers the hops of a single write pipeline. A number sits on its hop, or beside it while a message draws its line over the hop. */
export function placeHopNumbers(
  { client, namenode, cards, hasBoldLines }: HdfsLayout,
  hops: readonly HopShape[],
  messages: readonly PixelRect[],
) {
  const transfer = hops[0]?.transfer
  if (transfer?.kind !== 'write' || hops.length < 2 || hops.some((hop) => hop.transfer !== transfer)) return []
  const side = hasBoldLines ? 24 : 19
  const placer = new LabelPlacer([client, namenode, ...cards, ...messages])
  const lines = hops.map(pointsOfHop)
  const numbers = hops.flatMap(({ route, status }, i) => {
    const onLine = [0.5, 0.3, 0.7, 0.15, 0.85].map((t) => rectCenteredAt(pointOnCurve(route, t), side))
    const beside = onLine.flatMap((box) =>
      HOP_NUMBER_OFFSETS.map(([dx, dy]) => ({ ...box, x: box.x + dx * side, y: box.y + dy * side })),
    )
    const box =
      placer.place(status === 'moving' ? [] : onLine, (box) =>
        isRectClearOfObstacles(box, lines.toSpliced(i, 1).flat()),
      ) ?? placer.place(beside, (box) => box.x > 0 && isRectClearOfObstacles(box, lines.flat()))
    return box ? { box, number: i + 1 } : []
  })
  // A gap in the numbers would suggest a missing hop.
  return numbers.length === hops.length ? numbers : []
}

export const pointsOfHop = ({ route }: HopShape) =>
  ticks(0, 1, 50).map((t) => rectCenteredAt(pointOnCurve(route, t), 4))

/** The space around the middle of a hop for a message, and for the hop's number below it. */
const RESTING_PLACE = { x: -56, y: -17, width: 112, height: 58 }

/**
 * Names each kind of line once, in the first free place beside one of its lines.
 *
 * @param messagePaths the paths of the labeled messages. A caption is omitted rather than crossed by one.
 */
export function placeLineCaptions(
  { client, namenode, racks, size }: HdfsLayout,
  kinds: readonly NamedLines[],
  messages: readonly PixelRect[],
  messagePaths: readonly MessageTravelPath[],
  hops: readonly HopShape[],
) {
  const widthOfLine = ({ tone }: NamedLines) => (tone === 'plain' ? 6 : 14)
  const onLines = kinds.flatMap((kind) =>
    kind.routes.flatMap((route) =>
      ticks(0, 1, 50).map((t) => rectCenteredAt(pointOnCurve(route, t), widthOfLine(kind))),
    ),
  )
  const onPaths = messagePaths.flatMap((path) =>
    ticks(0, 1, 50).map((t) => rectCenteredAt(pointOnTravelPath(path, t), 6)),
  )
  const placer = new LabelPlacer([client, namenode, ...racks, ...messages, ...onLines, ...onPaths])
  // A caption stays clear of every place where the block will rest, so that it need not move aside later.
  const restingPlaces = hops.map(({ route }) => {
    const { x, y } = pointOnCurve(route, 0.5)
    return { ...RESTING_PLACE, x: x + RESTING_PLACE.x, y: y + RESTING_PLACE.y }
  })
  return kinds.flatMap((kind) => {
    const width = estimateTextWidth(kind.text, LINE_CAPTION_FONT_SIZE) + 8
    const gap = widthOfLine(kind) / 2 + 13
    const sideways = width / 2 + gap
    const longestFirst = sort(kind.routes, ({ from, to }) => -Math.abs(to.x - from.x))
    const places = [
      [0, -gap],
      [0, gap + 4],
      [0, -gap - 8],
      [-sideways, 0],
      [sideways, 0],
      [0, -2 * gap],
    ].flatMap(([dx = 0, dy = 0]) =>
      longestFirst.flatMap((route) =>
        DEFAULT_LABEL_POSITIONS_ON_PATH.map((t) => {
          const { x, y } = pointOnCurve(route, t)
          return rectCenteredAt({ x: x + dx, y: y + dy }, width, 18)
        }).filter(({ x }) => x > 0 && x + width < size.width),
      ),
    )
    const box = placer.place(places, (place) => isRectClearOfObstacles(place, restingPlaces)) ?? placer.place(places)
    return box ? { text: kind.text, tone: kind.tone, box } : []
  })
}
