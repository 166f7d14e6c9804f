import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { type ChordMessage, chordMessageLabel, shortChordMessageLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type CapsulePlacement, MESSAGE_CAPSULE_SIZE, placeCapsules } from '../../../scene/graphics/capsulePlacement.ts'
import type { BezierCurve } from '../../../scene/graphics/geometry.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/visibleMessages.ts'
import type { DrawnMessage } from '../../../ui/stage/MessageLayer.tsx'
import type { RouteHop } from '../../dht/ring/requestRoute.ts'
import { clockwiseAngle, RING_BAND_WIDTH, type RingLayout } from '../../dht/ring/ringGeometry.ts'
import { ringMessageCurve } from '../../dht/ring/ringPointers.ts'
import { FINGER_LABEL_SIZE, type FingerArrow } from './fingerArrows.ts'
import type { RingNodeShape } from './nodeShapes.ts'
import type { CurveClipper, RingViewport } from './ringViewport.ts'

/** A message that is in flight or was just lost. */
export interface ChordMessageShape extends DrawnMessage {
  readonly from: DhtId
  readonly to: DhtId
}

/** A hop that a lookup or join has already taken. */
export interface RouteHopShape {
  readonly name: string
  readonly curve: BezierCurve
}

/** The route is drawn between the predecessor pointers and the messages. */
const ROUTE_DEPTH = 0.4

/** Lays out the hops of a route. A longer hop curves deeper into the ring. */
export function layOutRouteHops(
  hops: readonly RouteHop[],
  layout: RingLayout,
  radiusOf: ReadonlyMap<DhtId, number>,
  clip: CurveClipper,
): RouteHopShape[] {
  return hops.flatMap(({ from, to }, i) => {
    const radius = (id: Address) => radiusOf.get(id as DhtId) ?? 18
    // Draw a short hop as a shallow curve. A deep, narrow curve would look like a spike.
    const short = Math.min(
      1,
      (clockwiseAngle(layout, from as DhtId, to as DhtId) * layout.radius) /
        ((layout.unzoomedRadius ?? layout.radius) * (Math.PI / 8)),
    )
    const depth = ROUTE_DEPTH * short
    const curve = clip(ringMessageCurve(layout, from as DhtId, to as DhtId, radius(from), radius(to), depth))
    return curve === undefined ? [] : [{ name: `${i} ${from} ${to}`, curve }]
  })
}

/**
 * The maximum width of a message capsule, relative to the ring's radius. A wider capsule would cover the nodes on both
 * sides.
 */
const MAX_CAPSULE_WIDTH = { betweenCircles: 1.1, betweenDots: 1.5 } as const

/**
 * Returns the longest label that fits: with arguments, without them, or truncated. The message's menu shows the full
 * label.
 */
function fitMessageLabel(
  message: ChordMessage,
  { unzoomedRadius, radius, zoom }: RingLayout,
  maxWidth: number,
): string {
  const availableWidth = (maxWidth * (unzoomedRadius ?? radius)) / zoom - MESSAGE_CAPSULE_SIZE.padding
  const maxLength = Math.max(4, Math.floor(availableWidth / MESSAGE_CAPSULE_SIZE.character))
  const full = chordMessageLabel(message)
  const text = full.length <= maxLength ? full : shortChordMessageLabel(message)
  return text.length <= maxLength ? text : `${text.slice(0, maxLength - 1).trimEnd()}…`
}

/** Lays out the messages in flight, and places their capsules where they cover nothing. */
export function layOutChordMessages(
  frame: Frame<unknown>,
  { layout, area }: RingViewport,
  nodes: readonly RingNodeShape[],
  fingers: readonly FingerArrow[],
  clip: CurveClipper,
): ChordMessageShape[] {
  const radii = new Map(nodes.map((node) => [node.id, node.radius]))
  const shown = visibleMessages(frame).sort((a, b) => byMessageImportance(a.look, b.look))
  const labelRadius = (FINGER_LABEL_SIZE.height / 2) * layout.zoom
  const maxWidth = nodes.some((node) => node.hasLabelInside)
    ? MAX_CAPSULE_WIDTH.betweenCircles
    : MAX_CAPSULE_WIDTH.betweenDots
  const text = shown.map(({ record }) => fitMessageLabel(record.message as ChordMessage, layout, maxWidth))
  const widths = text.map(
    (text) => (text.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding) * layout.zoom,
  )
  const positions = placeCapsules(
    shown.map(({ record }, i) => {
      const [from, to] = [record.from as DhtId, record.to as DhtId]
      const [rFrom, rTo] = [radii.get(from) ?? 18, radii.get(to) ?? 18]
      return {
        curveAt: (depth) => {
          const curve = ringMessageCurve(layout, from, to, rFrom, rTo, depth)
          return clip(curve) ?? curve
        },
        width: widths[i] as number,
      }
    }),
    {
      height: MESSAGE_CAPSULE_SIZE.height * layout.zoom,
      nodes: [...nodes, ...fingers.map(({ labelAt }) => ({ at: labelAt, radius: labelRadius }))],
      area,
      // Keep capsules inside the ring only if it is not zoomed. A zoomed ring is only partly visible.
      ring:
        area === undefined
          ? { centre: layout.centre, radius: layout.radius - (RING_BAND_WIDTH / 2) * layout.zoom }
          : undefined,
    },
  )
  const shapes = shown.map(({ record, look }, i) => ({
    ...look,
    ...(positions[i] as CapsulePlacement),
    id: record.id,
    label: text[i] as string,
    from: record.from as DhtId,
    to: record.to as DhtId,
    width: widths[i] as number,
  }))
  // Draw the most important message last, on top of the others.
  return shapes.reverse()
}
