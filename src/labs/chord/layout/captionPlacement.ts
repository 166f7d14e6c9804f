import { range } from 'd3-array'
import { isPointInBounds } from '../../../scene/graphics/camera.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  clamp,
  distance,
  interpolatePoints,
  isRectClearOfObstacles,
  type PixelRect,
  type Point,
  padRect,
  pointOnCurve,
  rectCenteredAt,
  rectContains,
} from '../../../scene/graphics/geometry.ts'
import {
  KEY_RANGE_BAND_WIDTH,
  pointAroundOrigin,
  type RingLayout,
  ringAngleAtId,
  ringIdAtPoint,
} from '../../dht/ring/ringGeometry.ts'

/** A text that explains a mark on the ring. */
interface CaptionContent {
  readonly text: string
  /** A smaller line above the text. */
  readonly heading?: string
  /** The font size before zoom. The default is `CAPTION_FONT_SIZE`. */
  readonly size?: number
  /** Whether the text is the label of a message that has arrived, which keeps the shape of a capsule. */
  readonly isMessage?: boolean
  readonly tone: 'muted' | 'selected' | 'test' | 'key' | 'changed' | 'wrong'
}

/** A caption with its possible positions. */
export interface CaptionRequest extends CaptionContent {
  /** The points that the caption may belong to, best first. */
  readonly anchors: readonly Point[]
  /** The distance from the anchor, before zoom. Without a gap, the caption is centered on the anchor. */
  readonly gap?: number
  /** Whether the caption prefers the side of its anchor that faces the center of the ring. */
  readonly isInward?: boolean
  /** The line that the caption interrupts. The caption avoids every other line. */
  readonly line?: readonly Point[]
  /** The distance from the lines that the anchor is not on, and from later captions, before zoom. */
  readonly clearance?: number
  /** The distance from the left and right edges of the figure, in pixels. The caption slides sideways to keep it. */
  readonly sideMargin?: number
  /** A shorter caption to try if this caption fits nowhere. */
  readonly fallback?: CaptionRequest | undefined
}

export interface RingCaption extends CaptionContent {
  /** The font size in pixels. */
  readonly size: number
  readonly rect: PixelRect
  readonly isOnLine: boolean
}

/** The shapes that captions must not cover. A line is given as closely spaced points. */
export interface CaptionObstacles {
  readonly rects: readonly PixelRect[]
  readonly lines: readonly (readonly Point[])[]
}

export const CAPTION_FONT_SIZE = 14
const LINE_HEIGHT = 1.25
/** The directions in which a caption may lie from its anchor, in eighths of a turn from the preferred direction. */
const TURNS = [0, 1, -1, 2, -2, 3, -3, 4] as const

/**
 * Gives each caption its first free position, in the order of the requests. A caption that fits nowhere is left out, so
 * a crowded figure loses its least important captions first.
 */
export function placeRingCaptions(
  layout: RingLayout,
  requests: readonly CaptionRequest[],
  { rects, lines }: CaptionObstacles,
): RingCaption[] {
  const scale = Math.max(1, layout.zoom)
  const taken = [...rects]

  function place(request: CaptionRequest): RingCaption[] {
    const { text, heading, tone, isMessage, anchors, line, clearance = 0, sideMargin, fallback } = request
    const size = (request.size ?? CAPTION_FONT_SIZE) * scale
    const headingSize = heading === undefined ? 0 : CAPTION_FONT_SIZE * scale
    const width =
      Math.max(estimateTextWidth(text, size), estimateTextWidth(heading ?? '', headingSize)) +
      (isMessage ? 20 : 4) * scale
    const height = LINE_HEIGHT * (size + headingSize) + (isMessage ? 8 * scale : 0)
    const crossesLine = (rect: PixelRect, own: readonly Point[] | undefined) =>
      lines.some((other) => other !== own && other.some((point) => rectContains(rect, point)))
    const { left = -Infinity, right = Infinity } = (sideMargin && layout.bounds) || {}
    const inset = (sideMargin ?? 0) + width / 2
    for (const anchor of anchors)
      for (const { x, y } of listCentersAround(layout, anchor, request, width, height)) {
        const rect = rectCenteredAt({ x: clamp(x, left + inset, right - inset), y }, width, height)
        // A caption on a line has a background, which must not seem to touch a key or a node.
        const reserved = padRect(rect, line ? 6 * scale : 0)
        if (!isOffRingAndInBounds(layout, reserved) || !isRectClearOfObstacles(reserved, taken)) continue
        if (crossesLine(padRect(rect, 2 * scale), line)) continue
        const surroundings = padRect(rect, (clearance || 1) * scale)
        if (
          clearance &&
          crossesLine(
            surroundings,
            lines.find((other) => other.includes(anchor)),
          )
        )
          continue
        taken.push(surroundings)
        return [
          { text, heading, tone, isMessage, size, rect, isOnLine: line !== undefined && request.gap === undefined },
        ]
      }
    return fallback ? place(fallback) : []
  }
  return requests.flatMap(place)
}

function listCentersAround(
  layout: RingLayout,
  anchor: Point,
  { gap, isInward }: CaptionRequest,
  width: number,
  height: number,
): Point[] {
  if (gap === undefined) return [anchor]
  const preferred = ringAngleAtId(layout, ringIdAtPoint(layout, anchor)) + (isInward ? Math.PI : 0)
  // The clamp moves the center along a rectangle around the anchor, so that a corner of the text keeps the gap too.
  const offset = (direction: number, length: number) =>
    direction * gap * layout.zoom + (clamp(1.6 * direction, -1, 1) * length) / 2
  return TURNS.map((turn) => {
    const { x, y } = pointAroundOrigin(preferred + (turn * Math.PI) / 4, 1)
    return { x: anchor.x + offset(x, width), y: anchor.y + offset(y, height) }
  })
}

function isOffRingAndInBounds({ centre, radius, zoom, bounds, lettered }: RingLayout, rect: PixelRect): boolean {
  const { x, y, width, height } = rect
  if (bounds && !(isPointInBounds(bounds, rect) && isPointInBounds(bounds, { x: x + width, y: y + height })))
    return false
  const nearest = distance(centre, { x: clamp(centre.x, x, x + width), y: clamp(centre.y, y, y + height) })
  const farthest = Math.hypot(
    Math.max(centre.x - x, x + width - centre.x),
    Math.max(centre.y - y, y + height - centre.y),
  )
  const halfBand = (KEY_RANGE_BAND_WIDTH / 2 + 1) * zoom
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
export const rectsAlongCurve = (curve: BezierCurve, zoom: number): PixelRect[] =>
  samplePointsOnCurve(curve).map((point) => rectCenteredAt(point, 2 * zoom))
