import type { MessageRecord } from '../../../engine/record/step.ts'
import {
  type ChordMessage,
  formatChordMessageLabel,
  formatShortChordMessageLabel,
} from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { countMonospaceCharsThatFit } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  type PixelRect,
  pointOnCurve,
  rectCenteredAt,
  rectsOverlap,
} from '../../../scene/graphics/geometry.ts'
import {
  candidatePositionsAlongPaths,
  MESSAGE_LABEL_DIMENSIONS,
  type MessageDrawingModel,
  type MessagePositionOnPath,
  type MessageWithCandidatePositions,
  messageLabelWidth,
  placeMessages,
} from '../../../scene/graphics/messagePlacement.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import type { ForwardedRequestHop } from '../../dht/ring/requestRoute.ts'
import { clockwiseAngle, KEY_RANGE_BAND_WIDTH } from '../../dht/ring/ringGeometry.ts'
import { RING_MESSAGE_CURVATURES, ringMessageCurve } from '../../dht/ring/ringPointers.ts'
import { FINGER_LABEL_SIZE, type FingerArrow, fingerLabelRects } from './fingerArrows.ts'
import type { RingWithPositionedNodes } from './nodeShapes.ts'
import { squareAroundRingNode } from './nodeShapes.ts'

/** A message that is in flight or was just lost. */
export interface ChordMessageShape extends MessageDrawingModel {
  readonly from: DhtId
  readonly to: DhtId
}

/** A hop that a lookup or join has already taken. */
export interface CompletedHopArrow {
  readonly name: string
  readonly curve: BezierCurve
}

/**
 * How far the arrows of a lookup's completed hops curve toward the ring's center (0: straight, 1: to the center). They
 * curve deeper than the predecessor pointers and less deep than the messages, to keep the three apart.
 */
const ROUTE_DEPTH = 0.4

/** Lays out the hops of a route. A longer hop curves deeper into the ring. */
export function layOutCompletedHopArrows(
  { layout, radiusOf, clip }: RingWithPositionedNodes,
  hops: readonly ForwardedRequestHop[],
): CompletedHopArrow[] {
  const fullDepthLength = (layout.unzoomedRadius ?? layout.radius) * (Math.PI / 8)
  return hops.flatMap((hop, i) => {
    const [from, to] = [hop.from as DhtId, hop.to as DhtId]
    // Draw a short hop as a shallow curve. A deep, narrow curve would look like a spike.
    const depth = ROUTE_DEPTH * Math.min(1, (clockwiseAngle(layout, from, to) * layout.radius) / fullDepthLength)
    const curve = clip(ringMessageCurve(layout, from, to, radiusOf(from), radiusOf(to), depth))
    return curve === undefined ? [] : [{ name: `${i} ${from} ${to}`, curve }]
  })
}

/**
 * The maximum width of a message's label, as a multiple of the ring's radius. A wider label would cover
 * the nodes on both sides.
 */
const MAX_CAPSULE_WIDTH = { betweenCircles: 1.1, betweenDots: 1.5 } as const

/** The size of a message's arrowhead, in pixels before zoom. */
const ARROWHEAD_SIZE = 10

/** Removes the positions where a label would hide its own arrowhead, unless no other position exists. */
function withVisibleArrowhead(
  positions: readonly MessagePositionOnPath[],
  label: string,
  zoom: number,
): readonly MessagePositionOnPath[] {
  const { height, margin } = MESSAGE_LABEL_DIMENSIONS
  const visible = positions.filter(({ curve, rest }) => {
    const capsule = rectCenteredAt(
      pointOnCurve(curve, rest),
      (messageLabelWidth(label) + 2 * margin) * zoom,
      (height + 2 * margin) * zoom,
    )
    return !rectsOverlap(capsule, rectCenteredAt(curve.to, ARROWHEAD_SIZE * zoom))
  })
  return visible.length > 0 ? visible : positions
}

/** Lays out the messages in flight, and places their labels where they cover nothing. */
export function layOutChordMessages(
  { frame, layout, area, nodes, radiusOf, clip }: RingWithPositionedNodes,
  fingers: readonly FingerArrow[],
): ChordMessageShape[] {
  const { zoom, centre } = layout
  const maxWidth = MAX_CAPSULE_WIDTH[nodes.some((node) => node.hasLabelInside) ? 'betweenCircles' : 'betweenDots']
  const labelWidth = (maxWidth * (layout.unzoomedRadius ?? layout.radius)) / zoom - MESSAGE_LABEL_DIMENSIONS.padding
  const maxLabelLength = Math.max(4, countMonospaceCharsThatFit(labelWidth, MESSAGE_LABEL_DIMENSIONS.fontSize))
  const routes = messagesByImportance(frame).map(({ record, look }, rank): MessageWithCandidatePositions => {
    const [from, to, message] = [record.from as DhtId, record.to as DhtId, record.message as ChordMessage]
    const curveAt = (depth: number) => {
      const curve = ringMessageCurve(layout, from, to, radiusOf(from), radiusOf(to), depth)
      return clip(curve) ?? curve
    }
    const fullLabel = formatChordMessageLabel(message)
    const label = fullLabel.length <= maxLabelLength ? fullLabel : formatShortChordMessageLabel(message)
    return {
      record,
      look,
      label,
      mayOverlap: rank === 0,
      candidates(isDot) {
        const positions = [
          ...candidatePositionsAlongPaths(RING_MESSAGE_CURVATURES.slice(0, isDot ? 1 : undefined).map(curveAt)),
        ]
        // A very wide label is allowed to hide its arrowhead. It fits in so few positions that keeping the arrowhead
        // visible could force the label onto a node.
        return isDot || label.length > maxLabelLength ? positions : withVisibleArrowhead(positions, label, zoom)
      },
    }
  })
  // Labels should stay inside the ring. A label's box includes an empty margin that may overlap the ring, so the
  // allowed radius is larger by that margin.
  const innerRadius = layout.radius - (KEY_RANGE_BAND_WIDTH / 2 - MESSAGE_LABEL_DIMENSIONS.margin) * zoom
  const isInsideRing = ({ x, y, width, height }: PixelRect) =>
    Math.hypot(Math.max(centre.x - x, x + width - centre.x), Math.max(centre.y - y, y + height - centre.y)) <
    innerRadius
  return placeMessages(routes, {
    zoom,
    obstacles: [
      ...nodes.map(squareAroundRingNode),
      ...fingers.map(({ labelAt }) => rectCenteredAt(labelAt, FINGER_LABEL_SIZE.height * zoom)),
      // `weight` is the penalty for covering an obstacle. It is high for finger labels, which become unreadable when
      // covered. A message without a free position then covers the edge of a node instead.
      ...fingerLabelRects(fingers, zoom).map((rect) => ({ ...rect, weight: 5 })),
    ],
    area,
    // A zoomed ring is only partly visible, so labels need not stay inside it.
    isPreferred: (box) => area !== undefined || isInsideRing(box),
    maxLabelLength,
  }).map((message) => {
    const { from, to } = frame.recording.message(message.id) as MessageRecord
    return { ...message, from: from as DhtId, to: to as DhtId }
  })
}
