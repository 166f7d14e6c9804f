import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { fingerStart } from '../../../protocols/chord/node/fixFingers.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { distance, isRectFree, type PixelRect, rectAround } from '../../../scene/graphics/geometry.ts'
import { KEY_RANGE_BAND_WIDTH, type RingLayout, ringPointOf } from '../../dht/ring/ringGeometry.ts'
import { findActiveFingerIndex } from '../model/fingerSearch.ts'
import { rectsCoveredByMessages } from './avoidMessages.ts'
import { FINGER_LABEL_SIZE, fingerLabelRects } from './fingerArrows.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/** The candidate distances of the label inside the ring, best first, in pixels before zoom. */
const LABEL_DEPTHS = [30, 52, 74, 96] as const
/** The font size of the label, in pixels before zoom. */
const FONT_SIZE = 15

/**
 * Marks the start, n + 2^i, of the finger that a node uses or looks up in the last step.
 *
 * @param shapes the other shapes on the ring. The label avoids their nodes, finger labels and messages.
 */
export function layOutFingerStartMarker(
  frame: Frame<ChordState>,
  layout: RingLayout,
  shapes?: Pick<ChordRingShapes, 'nodes' | 'fingers' | 'messages'>,
) {
  const { last } = frame
  const i = last === undefined ? undefined : findActiveFingerIndex(last)
  if (last === undefined || i === undefined) return undefined
  const node = last.node as DhtId
  const start = fingerStart(node, i, layout.size)
  const label = placeLabel(
    layout,
    node,
    i,
    start,
    shapes === undefined ? [] : collectRingLabelObstacles(shapes, layout.zoom),
  )
  return { node, i, start, at: ringPointOf(layout, start), label }
}

/** The label is the sum with its result, or only the result if space is short. `anchor` is the label's end at `at`. */
function placeLabel(layout: RingLayout, node: DhtId, i: number, start: DhtId, obstacles: readonly PixelRect[]) {
  const sum = `${node} + 2${i} = ${start}`
  for (const text of [sum, `${start}`]) {
    const width = estimateTextWidth(text, FONT_SIZE * layout.zoom)
    for (const inside of LABEL_DEPTHS) {
      const at = ringPointOf(layout, start, -inside * layout.zoom)
      const anchor = at.x < layout.centre.x ? ('start' as const) : ('end' as const)
      const middle = { x: at.x + (anchor === 'start' ? width / 2 : -width / 2), y: at.y }
      const height = FINGER_LABEL_SIZE.height * layout.zoom
      const end = { x: 2 * middle.x - at.x, y: at.y }
      const isInside = distance(end, layout.centre) < layout.radius - (KEY_RANGE_BAND_WIDTH / 2) * layout.zoom
      if (isInside && isRectFree(rectAround(middle, width, height), obstacles))
        return { at, anchor, hasSum: text === sum }
    }
  }
  return undefined
}

/** Returns the areas that a label inside the ring must not cover. */
export function collectRingLabelObstacles(
  { nodes, fingers, messages }: Pick<ChordRingShapes, 'nodes' | 'fingers' | 'messages'>,
  zoom: number,
): PixelRect[] {
  return [
    ...nodes.map(({ at, radius }) => rectAround(at, 2 * radius)),
    ...fingerLabelRects(fingers, zoom),
    ...rectsCoveredByMessages(messages, zoom),
  ]
}
