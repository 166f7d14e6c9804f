import { range } from 'd3-array'
import type { Notation } from '../../../engine/record/notation.ts'
import { isPointInBounds } from '../../../scene/graphics/camera.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  clamp,
  distanceToRect,
  interpolatePoints,
  isRectClearOfObstacles,
  type PixelRect,
  type Point,
  padRect,
  pointOnCurve,
  rectCenteredAt,
  rectContains,
} from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { pointAroundOrigin, ringAngleAtId, ringIdAtPoint } from '../../../scene/graphics/ringGeometry.ts'
import type { Tone } from '../../../scene/graphics/tones.ts'
import type { SizedRingLayout } from '../../dht/ring/ringSizes.ts'
import { KEY_RANGE_BAND_WIDTH } from '../../dht/ring/ringSizes.ts'

/** A text that explains a mark on the ring. */
interface CaptionContent {
  readonly text: string
  /** A smaller line above the text. */
  readonly heading?: string | undefined
  /** Whether the text is the label of a message that has arrived, which keeps the shape of a capsule. */
  readonly isMessage?: boolean | undefined
  readonly tone: Tone
}

/** One way to show a caption. */
export interface CaptionOption extends CaptionContent {
  readonly size?: keyof SizedRingLayout['sizes']
  /** The points that the caption may belong to, best first. */
  readonly anchors: readonly Point[]
  /** The distance from the anchor. Without a gap, the caption is centered on the anchor. */
  readonly gap?: number
  /** Whether the caption prefers the side of its anchor that faces the center of the ring. */
  readonly isInward?: boolean
  /** The line that the caption interrupts. The caption avoids every other line. */
  readonly line?: readonly Point[] | undefined
  /** The distance from the lines that the anchor is not on, and from later captions. */
  readonly clearance?: number
  /** The distance from the left and right edges of the figure. The caption slides sideways to keep it. */
  readonly sideMargin?: number
}

/** The options for one caption, best first. */
export type CaptionOptions = readonly CaptionOption[]

export interface RingCaption extends CaptionContent {
  readonly size: number
  readonly rect: PixelRect
  readonly isOnLine: boolean
}

/** The shapes that captions must not cover. A line is given as closely spaced points. */
export interface CaptionObstacles {
  readonly rects: readonly PixelRect[]
  readonly lines: readonly (readonly Point[])[]
}

const LINE_HEIGHT = 1.25
/** The directions in which a caption may lie from its anchor, in eighths of a turn from the preferred direction. */
const TURNS = [0, 1, -1, 2, -2, 3, -3, 4] as const

/** Shows each caption in its first option that fits. A crowded figure loses the captions that come last. */
export function placeRingCaptions(
  layout: SizedRingLayout,
  captions: readonly CaptionOptions[],
  { rects, lines }: CaptionObstacles,
): RingCaption[] {
  const { sizes, bounds, notation } = layout
  const placer = new LabelPlacer(rects)
  const clearances: PixelRect[] = []
  const crossesLine = (rect: PixelRect, isOwn: (line: readonly Point[]) => boolean) =>
    lines.some((line) => !isOwn(line) && line.some((point) => rectContains(rect, point)))

  function* listCandidates(options: CaptionOptions) {
    for (const option of notation ? options.flatMap((one) => writeCaption(one, notation)) : options) {
      const { text, heading = '', isMessage, line, sideMargin } = option
      if (text === '') continue
      const size = sizes[option.size ?? 'text']
      const width =
        Math.max(estimateTextWidth(text, size), estimateTextWidth(heading, sizes.text)) + (isMessage ? 20 : 4)
      const height = LINE_HEIGHT * (size + (heading ? sizes.text : 0)) + (isMessage ? 8 : 0)
      const slide = (x: number) =>
        sideMargin && bounds ? clamp(x, bounds.left + sideMargin + width / 2, bounds.right - sideMargin - width / 2) : x
      for (const anchor of option.anchors)
        for (const { x, y } of listCentersAround(layout, anchor, option, width, height)) {
          const rect = rectCenteredAt({ x: slide(x), y }, width, height)
          // A caption on a line has a background, which must not seem to touch a key or a node.
          yield { ...padRect(rect, line ? 6 : 0), option, anchor, rect, size }
        }
    }
  }

  return captions.flatMap((options) => {
    const placed = placer.place(listCandidates(options), ({ option, anchor, rect, ...reserved }) => {
      if (!isOffRingAndInBounds(layout, reserved) || crossesLine(padRect(rect, 2), (line) => line === option.line))
        return false
      if (!isRectClearOfObstacles(reserved, clearances)) return false
      return !option.clearance || !crossesLine(padRect(rect, option.clearance), (line) => line.includes(anchor))
    })
    if (placed === undefined) return []
    const { option, size, rect } = placed
    const { text, heading, tone, isMessage, line, gap, clearance } = option
    if (clearance) clearances.push(padRect(rect, clearance))
    return { text, heading, tone, isMessage, size, rect, isOnLine: line !== undefined && gap === undefined }
  })
}

/** A node's or key's name appears only where it fits: in the caption's line, or else above that line. */
function writeCaption(option: CaptionOption, { write, writeWithNames }: Notation): CaptionOption[] {
  const written = { ...option, text: write(option.text), heading: option.heading && write(option.heading) }
  const [, name, id] = /^(?:node|key) (.+) = (\w+)$/.exec(writeWithNames(option.text)) ?? []
  if (name === undefined || option.heading) return [written]
  return [{ ...option, text: `${name} = ${id}`, size: 'text' }, { ...written, heading: name }, written]
}

function listCentersAround(
  layout: RingLayout,
  anchor: Point,
  { gap, isInward }: CaptionOption,
  width: number,
  height: number,
): Point[] {
  if (gap === undefined) return [anchor]
  const preferred = ringAngleAtId(layout, ringIdAtPoint(layout, anchor)) + (isInward ? Math.PI : 0)
  // The clamp moves the center along a rectangle around the anchor, so that a corner of the text keeps the gap too.
  const offset = (direction: number, length: number) => direction * gap + (clamp(1.6 * direction, -1, 1) * length) / 2
  return TURNS.map((turn) => {
    const { x, y } = pointAroundOrigin(preferred + (turn * Math.PI) / 4, 1)
    return { x: anchor.x + offset(x, width), y: anchor.y + offset(y, height) }
  })
}

export function isOffRingAndInBounds({ centre, radius, bounds, lettered }: SizedRingLayout, rect: PixelRect): boolean {
  const { x, y, width, height } = rect
  if (bounds && !(isPointInBounds(bounds, rect) && isPointInBounds(bounds, { x: x + width, y: y + height })))
    return false
  const nearest = distanceToRect(centre, rect)
  const farthest = Math.hypot(
    Math.max(centre.x - x, x + width - centre.x),
    Math.max(centre.y - y, y + height - centre.y),
  )
  const halfBand = KEY_RANGE_BAND_WIDTH / 2 + 1
  // The letters of machines fill the space outside the ring.
  return (!lettered && nearest > radius + halfBand) || farthest < radius - halfBand
}

/** The number of segments into which a curve is divided for collision tests. */
const PATH_SAMPLES = 40

export const samplePointsOnCurve = (curve: BezierCurve): Point[] =>
  range(PATH_SAMPLES + 1).map((i) => pointOnCurve(curve, i / PATH_SAMPLES))

export const samplePointsOnSegment = (from: Point, to: Point): Point[] =>
  samplePointsOnCurve({ from, control: interpolatePoints(from, to, 0.5), to })

/** Returns small squares along a curve, which a label can avoid like any other obstacle. */
export const rectsAlongCurve = (curve: BezierCurve, padding: number): PixelRect[] =>
  samplePointsOnCurve(curve).map((point) => rectCenteredAt(point, 2 * padding))
