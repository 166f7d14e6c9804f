import type { InkAnchor, InkPoint, InkStroke } from '../../loading/stored/readInk.ts'
import type { Size } from '../../scene/graphics/figureSpace.ts'
import {
  clamp,
  distance,
  interpolatePoints,
  overlapArea,
  type PixelRect,
  type Point,
  padRect,
  rectCenter,
  rectsOverlap,
} from '../../scene/graphics/geometry.ts'

/** The boxes of the parts of a screen, by an ID that does not depend on the layout. */
export type Landmarks = ReadonlyMap<string, PixelRect>

export const PDF_PAGE_ID = 'pdf-page'
export const WORD_ID_PREFIX = 'word:'

/** A stroke that is farther from every landmark marks none of them. */
const MAX_LANDMARK_DISTANCE_px = 160
/** A stroke encloses a landmark if their boxes share this part of their joint area. */
const MIN_ENCLOSING_OVERLAP = 0.25
/** A shorter stroke is a letter or a tick, which must keep its shape. */
const MIN_STRETCHED_LENGTH_px = 70
/** The largest gap between two strokes of one word or arrow. */
const MAX_GAP_IN_DRAWING_px = 40

const toPoint = ([x, y]: InkPoint): Point => ({ x, y })
const areaOf = ({ width, height }: Size): number => width * height

function findBounds(points: readonly InkPoint[]): PixelRect {
  const [xs, ys] = [points.map(([x]) => x), points.map(([, y]) => y)]
  const [x, y] = [Math.min(...xs), Math.min(...ys)]
  return { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y }
}

/** Returns the outermost points along the longer side of a stroke. */
function findEnds(points: readonly InkPoint[]): [Point, Point] {
  const { width, height } = findBounds(points)
  const axis = width >= height ? 'x' : 'y'
  const all = points.map(toPoint)
  return [all.reduce((a, b) => (b[axis] < a[axis] ? b : a)), all.reduce((a, b) => (b[axis] > a[axis] ? b : a))]
}

/** Returns the landmark with the lowest cost, unless that cost exceeds `maxCost`. */
function findCheapest(landmarks: Landmarks, cost: (box: PixelRect) => number, maxCost: number): InkAnchor | undefined {
  const [cheapest] = [...landmarks].toSorted(([, a], [, b]) => cost(a) - cost(b) || areaOf(a) - areaOf(b))
  return cheapest && cost(cheapest[1]) <= maxCost ? { id: cheapest[0], box: cheapest[1] } : undefined
}

function findNearest(landmarks: Landmarks, point: Point): InkAnchor | undefined {
  const gap = ({ x, y, width, height }: PixelRect) =>
    distance(point, { x: clamp(point.x, x, x + width), y: clamp(point.y, y, y + height) })
  return findCheapest(landmarks, gap, MAX_LANDMARK_DISTANCE_px)
}

/**
 * Chooses the landmarks that a new stroke marks: the one that it encloses, or those at its ends.
 *
 * @param previous the stroke that was drawn a moment ago. Handwriting shares its anchor, so that a word stays whole.
 */
export function chooseAnchors(points: readonly InkPoint[], landmarks: Landmarks, previous?: InkStroke): InkAnchor[] {
  const page = landmarks.get(PDF_PAGE_ID)
  if (page) return [{ id: PDF_PAGE_ID, box: page }]
  const bounds = findBounds(points)
  const [start, end] = findEnds(points)
  const isShort = distance(start, end) < MIN_STRETCHED_LENGTH_px
  if (isShort && previous && rectsOverlap(padRect(findBounds(previous.points), MAX_GAP_IN_DRAWING_px), bounds)) {
    const [first, last] = findEnds(previous.points)
    return distance(start, first) < distance(start, last) ? previous.anchors.slice(0, 1) : previous.anchors.slice(-1)
  }
  const overlap = (box: PixelRect) =>
    overlapArea(box, bounds) / (areaOf(box) + areaOf(bounds) - overlapArea(box, bounds))
  const enclosed = findCheapest(landmarks, (box) => -overlap(box), -MIN_ENCLOSING_OVERLAP)
  if (enclosed) return [enclosed]
  const anchors = (isShort ? [rectCenter(bounds)] : [start, end]).flatMap(
    (point) => findNearest(landmarks, point) ?? [],
  )
  return anchors[0]?.id === anchors[1]?.id ? anchors.slice(0, 1) : anchors
}

/** Maps the pixels at the time of drawing to those of the current layout. */
interface Move {
  readonly from: PixelRect
  readonly to: PixelRect
  readonly isWord: boolean
}

function applyMove({ from, to }: Move, { x, y }: Point): Point {
  return {
    x: to.x + ((x - from.x) * to.width) / from.width,
    y: to.y + ((y - from.y) * to.height) / from.height,
  }
}

/** Fits the earlier window into the center of the current one, without distortion. */
function fitWindow(before: Size, now: Size): Move {
  const scale = Math.min(now.width / before.width, now.height / before.height)
  const [width, height] = [before.width * scale, before.height * scale]
  const to = { x: (now.width - width) / 2, y: (now.height - height) / 2, width, height }
  return { from: { x: 0, y: 0, ...before }, to, isWord: false }
}

const areOnOneLine = (a: PixelRect, b: PixelRect): boolean => Math.abs(a.y - b.y) < a.height / 2

/** An underline would cross the text if it followed its last word to another line. */
const isSplitByLineBreak = (a: Move, b: Move): boolean =>
  a.isWord && b.isWord && areOnOneLine(a.from, b.from) && !areOnOneLine(a.to, b.to)

/** Returns the points of a stroke in the current layout. */
export function placeStroke(stroke: InkStroke, landmarks: Landmarks, windowSize: Size): InkPoint[] {
  const [first = fitWindow(stroke.window, windowSize), second = first] = stroke.anchors.flatMap(({ id, box }) => {
    const to = landmarks.get(id)
    return to ? { from: box, to, isWord: id.startsWith(WORD_ID_PREFIX) } : []
  })
  const last = isSplitByLineBreak(first, second) ? first : second
  const [start, end] = findEnds(stroke.points)
  const [dx, dy] = [end.x - start.x, end.y - start.y]
  return stroke.points.map(([x, y, pressure]) => {
    const share = clamp(((x - start.x) * dx + (y - start.y) * dy) / (dx * dx + dy * dy || 1), 0, 1)
    const placed = interpolatePoints(applyMove(first, { x, y }), applyMove(last, { x, y }), share)
    return [placed.x, placed.y, pressure]
  })
}
