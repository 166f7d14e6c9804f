import { isRectFree, type PixelRect, type Point, pointOnCurve, rectAround } from '../../../scene/graphics/geometry.ts'
import { MESSAGE_LABEL_DIMENSIONS } from '../../../scene/graphics/messagePlacement.ts'
import { FINGER_LABEL_SIZE, type FingerArrow, fingerLabelWidth } from './fingerArrows.ts'
import { candidateFingerLabelPositions, rectsAlongCurve } from './fingerLabelPositions.ts'
import type { ChordMessageShape } from './messageShapes.ts'

/**
 * Returns the rectangles that the messages cover: one for each message's label (its capsule), and small squares along
 * each path.
 */
export function rectsCoveredByMessages(messages: readonly ChordMessageShape[], zoom: number): PixelRect[] {
  return messages.flatMap(({ curve, rest, width }) => [
    rectAround(pointOnCurve(curve, rest), width, MESSAGE_LABEL_DIMENSIONS.height * zoom),
    ...rectsAlongCurve(curve, zoom),
  ])
}

/**
 * Moves the finger labels that a message's path crosses. A label first tries other positions along the finger's arrow.
 * If none is free, it moves beside the arrow.
 */
export function moveFingerLabelsOffMessages(
  fingers: readonly FingerArrow[],
  messages: readonly ChordMessageShape[],
  nodes: readonly { readonly at: Point; readonly radius: number }[],
  zoom: number,
): readonly FingerArrow[] {
  const covered = rectsCoveredByMessages(messages, zoom)
  const height = FINGER_LABEL_SIZE.height * zoom
  const labels = fingers
    .filter(({ label }) => label !== '')
    .map((finger) => ({ finger, at: finger.labelAt, width: fingerLabelWidth(finger.label, zoom) }))
  return fingers.map((finger): FingerArrow => {
    const own = labels.find((label) => label.finger === finger)
    if (own === undefined) return finger
    if (isRectFree(rectAround(own.at, own.width, height), covered)) return finger
    const taken = [
      ...covered,
      ...labels.filter((other) => other !== own).map(({ at, width }) => rectAround(at, width, height)),
      ...nodes.map(({ at, radius }) => rectAround(at, 2 * radius)),
    ]
    const position = candidateFingerLabelPositions(finger.curve, own.width, height).find((at) =>
      isRectFree(rectAround(at, own.width, height), taken),
    )
    if (position === undefined) return finger
    own.at = position
    return { ...finger, labelAt: position }
  })
}
