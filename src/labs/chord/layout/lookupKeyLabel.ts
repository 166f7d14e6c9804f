import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { isRectClearOfObstacles, type Point, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { ringPointAtId, unitVectorTowardRingId } from '../../dht/ring/ringGeometry.ts'
import { collectRingLabelObstacles } from './fingerStartMarker.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/** The font size of the label, in pixels before zoom. */
export const LOOKUP_KEY_FONT_SIZE = 13
/**
 * The distances from the key toward the ring's center at which its label may be placed, best first, in pixels before
 * zoom.
 */
const LABEL_GAPS = [13, 20, 27] as const

/**
 * Places the label of the key that the current lookup searches for. Returns undefined if no lookup searches for a key,
 * or if no position is free. A key that a node's circle hides gets no label here, because that key is drawn again
 * beside the node, with its own label.
 */
export function layOutLookupKeyLabel(
  shapes: ChordRingShapes,
): { readonly key: number; readonly at: Point } | undefined {
  const target = shapes.keys.find((key) => key.isLookupTarget && !key.isIdentifierOnly && !key.covered)
  if (target === undefined || shapes.scene.usesCanvas) return undefined
  const { layout } = shapes.scene
  const { key } = target
  const [width, height] = [estimateTextWidth(String(key), LOOKUP_KEY_FONT_SIZE), LOOKUP_KEY_FONT_SIZE]
  const direction = unitVectorTowardRingId(layout, key)
  const toCenter = (Math.abs(direction.x) * width + Math.abs(direction.y) * height) / 2
  const obstacles = collectRingLabelObstacles(shapes, layout.zoom)
  const at = LABEL_GAPS.map((gap) => ringPointAtId(layout, key, -(gap + toCenter) * layout.zoom)).find((point) =>
    isRectClearOfObstacles(rectCenteredAt(point, width * layout.zoom, height * layout.zoom), obstacles),
  )
  return at && { key, at }
}
