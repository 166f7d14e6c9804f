import { PLAIN_NOTATION } from '../../../engine/record/notation.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import {
  type ChordMessage,
  formatChordMessageLabel,
  formatShortChordMessageLabel,
} from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { countMonospaceCharsThatFit, truncateLabel } from '../../../scene/graphics/fitText.ts'
import {
  type BezierCurve,
  distance,
  distanceToRect,
  type PixelRect,
  type Point,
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
import {
  clockwiseAngle,
  ringAngleAtId,
  ringIdAtPoint,
  ringPointAtAngle,
  ringPointAtId,
} from '../../../scene/graphics/ringGeometry.ts'
import { messagesByImportance } from '../../../scene/visibleMessages.ts'
import type { ForwardedRequestHop } from '../../dht/ring/requestRoute.ts'
import { areRingNodesDrawnAsDots, MAX_ACTIVE_DOT_RADIUS } from '../../dht/ring/ringNodes.ts'
import { hopCurveAcrossRing, RING_MESSAGE_CURVATURES, ringMessageCurve } from '../../dht/ring/ringPointers.ts'
import { KEY_RANGE_BAND_WIDTH } from '../../dht/ring/ringSizes.ts'
import { getChordQueryFromMessage } from '../model/getChordQueryFromMessage.ts'
import { type RingWithPositionedNodes, squareAroundRingNode } from './nodeShapes.ts'

/** A message that is in flight or was just lost. */
export interface ChordMessageShape extends MessageDrawingModel {
  readonly from: DhtId
  readonly to: DhtId
  readonly kind: ChordMessage['kind']
  /** The number of this hop, if the message is a user's request that the step has just sent on. */
  readonly hop?: number | undefined
  /** The finger that the hop follows, such as "finger 3". */
  readonly reason?: string | undefined
}

/** A hop that a lookup or join has already taken. */
export interface CompletedHopArrow {
  readonly name: string
  readonly curve: BezierCurve
  /** The number of the hop, counted from 1. Only the hops of a user's request have a number. */
  readonly hop: number | undefined
  /** Why the request took this hop, such as "finger". */
  readonly reason?: string | undefined
  /** Scallops along the inside of the ring join into one line, which has an arrowhead only at its end. */
  readonly isScallop: boolean
  readonly isCramped: boolean
  /** The label of a message that has arrived and is not part of a route. */
  readonly label?: string
}

/** The shortest hop between two dots that gets an arrow. */
const MIN_ARROW_LENGTH = 64
/** The distances of a scallop's ends and of its control points from the ring. */
const SCALLOP_DEPTH = { ends: 9, min: 24, max: 38 } as const
const MIN_GAP_FOR_HOP = 24

/** On a ring of dots, short hops are scallops. So are all hops of a walk along successors, so that they look alike. */
export function layOutCompletedHopArrows(
  { frame, layout, snapshot, radiusOf, clip }: Omit<RingWithPositionedNodes, 'focus' | 'nodes'>,
  hops: readonly ForwardedRequestHop[],
  isNumbered: boolean,
): CompletedHopArrow[] {
  const { radius } = layout
  const isToSuccessor = ({ from, to }: ForwardedRequestHop) => frame.state(from)?.successor === to
  const isWalk = hops.filter(isToSuccessor).length > hops.length / 2
  const maxLength = isWalk ? radius : MIN_ARROW_LENGTH
  // The pointers are worth naming once the route has followed both kinds.
  // An iterative lookup follows the pointers of other nodes than its sender.
  const isMixed = hops.some(isToSuccessor) && !isWalk && hops[0]?.from !== hops[1]?.from
  const explain = (hop: ForwardedRequestHop) => {
    if (hop.isRetry) return 'after a timeout'
    if (!isMixed) return undefined
    return isToSuccessor(hop)
      ? 'successor'
      : frame.state(hop.from)?.fingers.includes(hop.to as DhtId)
        ? 'finger'
        : undefined
  }
  return hops.flatMap((hop, i) => {
    const [from, to] = [hop.from as DhtId, hop.to as DhtId]
    const [start, span] = [ringAngleAtId(layout, from), clockwiseAngle(layout, from, to)]
    const isScallop = areRingNodesDrawnAsDots(snapshot.ids.length) && span * radius < maxLength
    const inside = (t: number, depth: number) => ringPointAtAngle(layout, start + t * span, -depth)
    const { ends, min, max } = SCALLOP_DEPTH
    const depth = Math.min(max, min + (span * radius) / 4, radius / 4)
    const across = hopCurveAcrossRing(layout, from, to, radiusOf(from), radiusOf(to))
    // Between nodes that nearly touch, the usual curve is shorter than its arrowhead.
    const isCramped = !isScallop && span > 0 && span * radius - radiusOf(from) - radiusOf(to) < MIN_GAP_FOR_HOP
    const edge = Math.max(radiusOf(from), radiusOf(to))
    const curve = clip(
      isScallop
        ? { from: inside(0, ends), control: inside(0.1, depth), control2: inside(0.9, depth), to: inside(1, ends) }
        : isCramped
          ? {
              from: inside(0.05, edge + 2),
              control: inside(0, edge + depth),
              control2: inside(0.8, edge + depth),
              to: inside(0.95, edge + 6),
            }
          : across,
    )
    const name = `${i} ${from} ${to}`
    return curve ? { name, curve, hop: isNumbered ? i + 1 : undefined, reason: explain(hop), isScallop, isCramped } : []
  })
}

/**
 * The maximum width of a message's label, as a multiple of the ring's radius. A wider label would cover
 * the nodes on both sides.
 */
const MAX_CAPSULE_WIDTH = { betweenCircles: 1.1, betweenDots: 1.5 } as const

/** On a ring with at least this radius, the name of a request is never truncated. */
const MIN_RADIUS_FOR_NAMES = 113

/** The size of a message's arrowhead. */
const ARROWHEAD_SIZE = 10

/** Removes the positions where a label would hide its own arrowhead, unless no other position exists. */
function withVisibleArrowhead(
  positions: readonly MessagePositionOnPath[],
  label: string,
): readonly MessagePositionOnPath[] {
  const { height, margin } = MESSAGE_LABEL_DIMENSIONS
  const visible = positions.filter(({ curve, rest }) => {
    const capsule = rectCenteredAt(
      pointOnCurve(curve, rest),
      messageLabelWidth(label) + 2 * margin,
      height + 2 * margin,
    )
    return !rectsOverlap(capsule, rectCenteredAt(curve.to, ARROWHEAD_SIZE))
  })
  return visible.length > 0 ? visible : positions
}

/** The penalty for covering an arrow. It is tiny, so it only decides between positions that cover nothing else. */
const ARROW_WEIGHT = 0.0001
/** The space that a label leaves around a node if it can. Avoiding an arrow matters more. */
const NODE_CLEARANCE = { width: 16, weight: ARROW_WEIGHT / 200 } as const

/** The squares that a label leaves free if it can: around its arrowhead, and around the keys beside its path. */
const PATH_CLEARANCE = { size: 52, weight: ARROW_WEIGHT / 4 } as const

/** The square that keeps the tip of a shaded sector visible. */
const TIP_CLEARANCE = { size: 28, weight: 4 * ARROW_WEIGHT } as const

/** On a crowded ring, a label may fit only near the center. These paths between neighbors reach that far. */
const DEEP_CURVATURES = [1.6, 1.8, 2] as const

/** With more messages in flight, those that the sentence does not mention are dots. */
const MAX_LABELED_MESSAGES = 5

/** Lays out the messages in flight, and places their labels where they cover nothing. */
export function layOutChordMessages(
  { frame, layout, area, nodes, radiusOf, clip }: RingWithPositionedNodes,
  names: readonly PixelRect[],
  arrows: readonly (readonly Point[])[],
  sector: 'none' | 'narrow' | 'wide',
): ChordMessageShape[] {
  const { centre } = layout
  const hasCircles = nodes.some((node) => node.hasLabelInside || node.radius > MAX_ACTIVE_DOT_RADIUS)
  const maxWidth = MAX_CAPSULE_WIDTH[hasCircles ? 'betweenCircles' : 'betweenDots']
  const labelWidth = maxWidth * (layout.unzoomedRadius ?? layout.radius) - MESSAGE_LABEL_DIMENSIONS.padding
  const maxLabelLength = Math.max(4, countMonospaceCharsThatFit(labelWidth, MESSAGE_LABEL_DIMENSIONS.fontSize))
  const arrowObstacles = arrows.flat().map((point) => ({ ...rectCenteredAt(point, 2), weight: ARROW_WEIGHT }))
  const messages = messagesByImportance(frame)
  const routes = messages.map(({ record, look }, rank): MessageWithCandidatePositions => {
    const [from, to, message] = [record.from as DhtId, record.to as DhtId, record.message as ChordMessage]
    const curveAt = (depth: number) => {
      // The cross at the end of a lost message must not touch the crashed node.
      const gap = look.lostAtReceiver ? 12 : 0
      const curve = ringMessageCurve(layout, from, to, radiusOf(from), radiusOf(to) + gap, depth)
      return clip(curve) ?? curve
    }
    // A request that crosses the ring travels along the curve that will then show its hop, so that the line holds
    // still. That matters more than keeping a user's request off the unused fingers.
    const hopCurve = hopCurveAcrossRing(layout, from, to, radiusOf(from), radiusOf(to))
    const isLongHop = message.kind === 'query' && !area && distance(hopCurve.from, hopCurve.to) > layout.radius
    // A deep curve would double back along the hop that brought the request.
    const isForwarded = message.kind === 'query' && message.query.operation && message.query.path.length > 1
    const curvatures = RING_MESSAGE_CURVATURES.slice(0, isForwarded && layout.radius > 200 ? 2 : undefined)
    const { write } = layout.notation ?? PLAIN_NOTATION
    const fullLabel = write(formatChordMessageLabel(message))
    const label = fullLabel.length <= maxLabelLength ? fullLabel : write(formatShortChordMessageLabel(message))
    const keepsName = message.kind === 'query' && layout.radius >= MIN_RADIUS_FOR_NAMES
    const shownLabel = keepsName ? label : truncateLabel(label, maxLabelLength)
    const isClearOfNodes = ({ curve, rest }: MessagePositionOnPath) => {
      const capsule = rectCenteredAt(
        pointOnCurve(curve, rest),
        messageLabelWidth(shownLabel),
        MESSAGE_LABEL_DIMENSIONS.height,
      )
      return nodes.every(({ at, radius }) => distanceToRect(at, capsule) >= radius)
    }
    const besidePath = ringPointAtId(layout, ringIdAtPoint(layout, pointOnCurve(curveAt(0), 0.5)))
    const clearances = [curveAt(RING_MESSAGE_CURVATURES[2]).to, besidePath].map((at) => ({
      ...rectCenteredAt(at, PATH_CLEARANCE.size),
      weight: PATH_CLEARANCE.weight,
    }))
    return {
      record,
      look,
      label: shownLabel,
      mayOverlap: rank === 0,
      small: messages.length > MAX_LABELED_MESSAGES && rank > 0 && look.tone !== 'told' && look.tone !== 'lost',
      // A message to a node behind a pointer has to cross that pointer, so it passes over it like a bridge.
      // In a shaded sector, the casing would show as a white trail.
      hasCasing: sector === 'none',
      obstacles: isLongHop && message.query.operation ? [] : [...arrowObstacles, ...clearances],
      candidates(isDot) {
        const curves = [...(isLongHop ? [hopCurve] : []), ...curvatures.map(curveAt)]
        const positions = [...candidatePositionsAlongPaths(isDot ? curves.slice(0, 1) : curves)]
        // A very wide label is allowed to hide its arrowhead. It fits in so few positions that keeping the arrowhead
        // visible could force the label onto a node.
        if (isDot) return positions
        const usual = label.length > maxLabelLength ? positions : withVisibleArrowhead(positions, label)
        return usual.some(isClearOfNodes)
          ? usual
          : [...positions, ...candidatePositionsAlongPaths(DEEP_CURVATURES.map(curveAt))]
      },
    }
  })
  // Labels should stay inside the ring. A label's box includes an empty margin that may overlap the ring, so the
  // allowed radius is larger by that margin.
  const innerRadius = layout.radius - (KEY_RANGE_BAND_WIDTH / 2 - MESSAGE_LABEL_DIMENSIONS.margin)
  const isInsideRing = ({ x, y, width, height }: PixelRect) =>
    Math.hypot(Math.max(centre.x - x, x + width - centre.x), Math.max(centre.y - y, y + height - centre.y)) <
    innerRadius
  return placeMessages(routes, {
    obstacles: [
      ...nodes.map(squareAroundRingNode),
      ...names,
      ...nodes.flatMap(({ label }) => label ?? []),
      ...(sector === 'wide' ? [{ ...rectCenteredAt(centre, TIP_CLEARANCE.size), weight: TIP_CLEARANCE.weight }] : []),
      ...nodes
        .filter(({ hasLabelInside }) => hasLabelInside)
        .map(({ at, radius }) => ({
          ...rectCenteredAt(at, 2 * (radius + NODE_CLEARANCE.width)),
          weight: NODE_CLEARANCE.weight,
        })),
      // The node that runs the step has a second circle.
      ...nodes
        .filter(({ id }) => id === frame.last?.node)
        .map(({ at, radius }) => ({ ...rectCenteredAt(at, 2 * radius + 12), weight: ARROW_WEIGHT })),
    ],
    area,
    // A zoomed ring is only partly visible, so labels need not stay inside it.
    isPreferred: (box) => area !== undefined || isInsideRing(box),
  }).map((message) => {
    const { from, to, message: content } = frame.recording.message(message.id) as MessageRecord
    const { kind } = content as ChordMessage
    const query = kind === 'query' ? getChordQueryFromMessage(content) : undefined
    const hop = message.tone === 'told' && query?.operation ? query.path.length + (query.skipped ?? 0) : undefined
    return { ...message, kind, from: from as DhtId, to: to as DhtId, hop }
  })
}
