import {
  isRectClearOfObstacles,
  type PixelRect,
  pointOnCurve,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { MESSAGE_LABEL_DIMENSIONS } from '../../../scene/graphics/messagePlacement.ts'
import type { FingerArrow } from './fingerArrows.ts'
import { fingerLabelRect, fingerLabelRects } from './fingerArrows.ts'
import { candidateFingerLabelPositions, rectsAlongCurve } from './fingerLabelPositions.ts'
import type { ChordMessageShape } from './messageShapes.ts'
import type { RingNodeShape } from './nodeShapes.ts'
import { squareAroundRingNode } from './nodeShapes.ts'

/**
 * Returns the rectangles that the messages cover: one for each message's label, and small squares along each message's
 * path.
 */
export function rectsCoveredByMessages(messages: readonly ChordMessageShape[], zoom: number): PixelRect[] {
  return messages.flatMap((message) => [chordMessageLabelRect(message, zoom), ...rectsAlongCurve(message.curve, zoom)])
}

export const chordMessageLabelRect = ({ curve, rest, width }: ChordMessageShape, zoom: number): PixelRect =>
  rectCenteredAt(pointOnCurve(curve, rest), width, MESSAGE_LABEL_DIMENSIONS.height * zoom)

/**
 * Moves the finger labels that a message's path crosses. A label first tries other positions along the finger's arrow.
 * If none is free, it moves beside the arrow.
 */
export function moveFingerLabelsOffMessages(
  fingers: readonly FingerArrow[],
  messages: readonly ChordMessageShape[],
  nodes: readonly RingNodeShape[],
  zoom: number,
): readonly FingerArrow[] {
  const covered = rectsCoveredByMessages(messages, zoom)
  const placed = [...fingers]
  for (const [i, finger] of fingers.entries()) {
    const { label, curve } = finger
    const rect = fingerLabelRect(label, finger.labelAt, zoom)
    if (label === '' || isRectClearOfObstacles(rect, covered)) continue
    const taken = [...covered, ...fingerLabelRects(placed.toSpliced(i, 1), zoom), ...nodes.map(squareAroundRingNode)]
    const labelAt = candidateFingerLabelPositions(curve, rect.width, rect.height).find((at) =>
      isRectClearOfObstacles(fingerLabelRect(label, at, zoom), taken),
    )
    if (labelAt) placed[i] = { ...finger, labelAt }
  }
  return placed
}
