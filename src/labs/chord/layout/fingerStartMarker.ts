import { fingerStart } from '../../../protocols/chord/node/fixFingers.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { distance, isRectClearOfObstacles, type PixelRect, rectCenteredAt } from '../../../scene/graphics/geometry.ts'
import { KEY_RANGE_BAND_WIDTH, type RingLayout, ringPointAtId } from '../../dht/ring/ringGeometry.ts'
import { findIndexOfFingerUsedInStep } from '../model/fingerSearch.ts'
import type { ChordFrame } from '../typedRun.ts'
import { rectsCoveredByMessages } from './avoidMessages.ts'
import { FINGER_LABEL_SIZE, fingerLabelRects } from './fingerArrows.ts'
import { squareAroundRingNode } from './nodeShapes.ts'
import type { ChordRingShapes } from './ringShapes.ts'

/**
 * The distances from the ring toward its center at which the label may be placed, best first, in pixels before zoom.
 */
const LABEL_DEPTHS = [30, 52, 74, 96] as const
/** The font size of the label, in pixels before zoom. */
const FONT_SIZE = 15

type ShapesToAvoid = Pick<ChordRingShapes, 'nodes' | 'fingers' | 'messages'>

/**
 * Marks the start, n + 2^i, of the finger that a node uses or looks up in the last step.
 *
 * @param shapes the other shapes on the ring. The label avoids their nodes, finger labels and messages.
 */
export function layOutFingerStartMarker(frame: ChordFrame, layout: RingLayout, shapes?: ShapesToAvoid) {
  const i = frame.last && findIndexOfFingerUsedInStep(frame.last)
  if (i === undefined) return undefined
  const node = frame.last?.node as DhtId
  const start = fingerStart(node, i, layout.size)
  const obstacles = shapes ? collectRingLabelObstacles(shapes, layout.zoom) : []
  const label = placeLabel(layout, `${node} + 2${i} = ${start}`, start, obstacles)
  return { node, i, start, at: ringPointAtId(layout, start), label }
}

/**
 * Places the label of a finger's start inside the ring. The label shows the whole calculation (`sum`) if it fits, and
 * otherwise only the result (`start`). The returned `anchor` says which end of the text lies at the returned point.
 */
function placeLabel(layout: RingLayout, sum: string, start: DhtId, obstacles: readonly PixelRect[]) {
  const { centre, radius, zoom } = layout
  for (const text of [sum, `${start}`]) {
    const width = estimateTextWidth(text, FONT_SIZE * zoom)
    for (const depth of LABEL_DEPTHS) {
      const at = ringPointAtId(layout, start, -depth * zoom)
      const anchor = at.x < centre.x ? ('start' as const) : ('end' as const)
      const middle = { x: at.x + (anchor === 'start' ? width : -width) / 2, y: at.y }
      const end = { x: 2 * middle.x - at.x, y: at.y }
      const isInside = distance(end, centre) < radius - (KEY_RANGE_BAND_WIDTH / 2) * zoom
      if (isInside && isRectClearOfObstacles(rectCenteredAt(middle, width, FINGER_LABEL_SIZE.height * zoom), obstacles))
        return { at, anchor, hasSum: text === sum }
    }
  }
  return undefined
}

/** Returns the areas that a label inside the ring must not cover. */
export function collectRingLabelObstacles({ nodes, fingers, messages }: ShapesToAvoid, zoom: number): PixelRect[] {
  return [
    ...nodes.map(squareAroundRingNode),
    ...fingerLabelRects(fingers, zoom),
    ...rectsCoveredByMessages(messages, zoom),
  ]
}
