import { MESSAGE_CAPSULE_SIZE } from '../../../scene/graphics/capsulePlacement.ts'
import { type Point, pointOnCurve } from '../../../scene/graphics/geometry.ts'
import { FINGER_LABEL_SIZE, type FingerArrow, fingerLabelWidth } from './fingerArrows.ts'
import { fingerLabelCandidates } from './fingerLabelPositions.ts'
import type { ChordMessageShape } from './messageShapes.ts'

/** Points along a message's path, and the position and width of its capsule. */
interface SampledMessage {
  readonly points: readonly Point[]
  readonly at: Point
  readonly width: number
}

/** The number of segments into which a message's path is divided for collision tests. */
const PATH_SAMPLES = 40

/**
 * Moves each finger label that a message's path crosses. The label moves along its curve, or beside the curve if the
 * message follows it.
 */
export function moveFingerLabelsOffMessages(
  fingers: readonly FingerArrow[],
  messages: readonly ChordMessageShape[],
  nodes: readonly { readonly at: Point; readonly radius: number }[],
  zoom: number,
): readonly FingerArrow[] {
  const paths = messages.map(
    ({ curve, rest, width }): SampledMessage => ({
      points: Array.from({ length: PATH_SAMPLES + 1 }, (_, i) => pointOnCurve(curve, i / PATH_SAMPLES)),
      at: pointOnCurve(curve, rest),
      width,
    }),
  )
  const height = FINGER_LABEL_SIZE.height * zoom
  const isCrossed = (at: Point, width: number) =>
    paths.some(
      (path) =>
        boxesOverlap(at, width, height, path.at, path.width, MESSAGE_CAPSULE_SIZE.height * zoom) ||
        path.points.some((point) => boxesOverlap(at, width, height, point, 2 * zoom, 2 * zoom)),
    )
  const labels = fingers
    .filter(({ label }) => label !== '')
    .map((finger) => ({ finger, at: finger.labelAt, width: fingerLabelWidth(finger.label, zoom) }))
  return fingers.map((finger): FingerArrow => {
    const own = labels.find((label) => label.finger === finger)
    if (own === undefined || !isCrossed(own.at, own.width)) return finger
    const others = labels.filter((other) => other !== own)
    const isFree = (at: Point) =>
      !isCrossed(at, own.width) &&
      others.every((o) => !boxesOverlap(at, own.width, height, o.at, o.width, height)) &&
      nodes.every((o) => !boxesOverlap(at, own.width, height, o.at, 2 * o.radius, 2 * o.radius))
    const position = fingerLabelCandidates(finger.curve, own.width, height).find(isFree)
    if (position === undefined) return finger
    own.at = position
    return { ...finger, labelAt: position }
  })
}

/** Returns whether two boxes, given by their centers and sizes, overlap. */
function boxesOverlap(a: Point, width: number, height: number, b: Point, otherWidth: number, otherHeight: number) {
  return Math.abs(a.x - b.x) < (width + otherWidth) / 2 && Math.abs(a.y - b.y) < (height + otherHeight) / 2
}
