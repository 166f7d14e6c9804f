import { MESSAGE_CAPSULE_SIZE } from '../../../scene/capsules.ts'
import { type Point, pointOnCurve } from '../../../scene/geometry.ts'
import { fingerLabelPlaces } from './fingerLabelPlaces.ts'
import { FINGER_LABEL, type FingerMark, labelWidth } from './fingerMarks.ts'
import type { MessageMark } from './messageMarks.ts'

/** Points along a message's path, and the position and width of its capsule. */
interface Way {
  readonly points: readonly Point[]
  readonly at: Point
  readonly width: number
}

/** The number of segments into which a message's path is divided for collision tests. */
const PARTS = 40

/**
 * Moves each finger label that a message's path crosses. The label moves along its curve, or beside the curve if the
 * message follows it.
 */
export function clearOfMessages(
  fingers: readonly FingerMark[],
  messages: readonly MessageMark[],
  nodes: readonly { readonly at: Point; readonly radius: number }[],
  zoom: number,
): readonly FingerMark[] {
  const ways = messages.map(
    ({ curve, rest, width }): Way => ({
      points: Array.from({ length: PARTS + 1 }, (_, i) => pointOnCurve(curve, i / PARTS)),
      at: pointOnCurve(curve, rest),
      width,
    }),
  )
  const height = FINGER_LABEL.height * zoom
  const isCrossed = (at: Point, width: number) =>
    ways.some(
      (way) =>
        isOver(at, width, height, way.at, way.width, MESSAGE_CAPSULE_SIZE.height * zoom) ||
        way.points.some((point) => isOver(at, width, height, point, 2 * zoom, 2 * zoom)),
    )
  const labels = fingers
    .filter(({ label }) => label !== '')
    .map((finger) => ({ finger, at: finger.labelAt, width: labelWidth(finger.label, zoom) }))
  return fingers.map((finger): FingerMark => {
    const own = labels.find((label) => label.finger === finger)
    if (own === undefined || !isCrossed(own.at, own.width)) return finger
    const others = labels.filter((other) => other !== own)
    const isFree = (at: Point) =>
      !isCrossed(at, own.width) &&
      others.every((o) => !isOver(at, own.width, height, o.at, o.width, height)) &&
      nodes.every((o) => !isOver(at, own.width, height, o.at, 2 * o.radius, 2 * o.radius))
    const place = fingerLabelPlaces(finger.curve, own.width, height).find(isFree)
    if (place === undefined) return finger
    own.at = place
    return { ...finger, labelAt: place }
  })
}

/** Returns whether two boxes, given by their centers and sizes, overlap. */
function isOver(a: Point, width: number, height: number, b: Point, otherWidth: number, otherHeight: number) {
  return Math.abs(a.x - b.x) < (width + otherWidth) / 2 && Math.abs(a.y - b.y) < (height + otherHeight) / 2
}
