import type { ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordFact } from '../../../protocols/chord/facts.ts'
import { type ChordMessage, formatChordMessageLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { clipCurve } from '../../../scene/graphics/camera.ts'
import {
  type BezierCurve,
  distance,
  isRectClearOfObstacles,
  type Point,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { getMessageRectBetweenSteps } from '../../../scene/graphics/messagePlacement.ts'
import { clockwiseAngle, ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { visibleMessages } from '../../../scene/visibleMessages.ts'
import { findHopsOfCurrentRequest, listMessageEndpoints } from '../../dht/ring/requestRoute.ts'
import type { RingNodeLabel } from '../../dht/ring/ringLabels.ts'
import type { SizedRingLayout } from '../../dht/ring/ringSizes.ts'
import { findNearestRingNode } from '../../dht/ring/ringViewport.ts'
import { listIterativeRequests } from '../model/iterativeRequests.ts'
import type { SameKeyLookupPair, VisibleLookupPaths } from '../model/lookupComparison.ts'
import { buildRingSnapshot, findNextJoiningNode } from '../model/ringSnapshot.ts'
import type { ChordToggleValues } from '../model/ringToggles.ts'
import type { ShadedInterval } from '../model/stepInterval.ts'
import type { ChordFrame } from '../typedRun.ts'
import { type RingCaption, samplePointsOnCurve, samplePointsOnSegment } from './captionPlacement.ts'
import { findKeyTransfer, type RingKeyTransfer } from './changeAnimation.ts'
import {
  type FingerArrow,
  layOutFingerArrows,
  layOutStaleFingerArrows,
  layOutSuccessorListArrows,
} from './fingerArrows.ts'
import {
  findChordLookupTarget,
  type KeyRangeArc,
  layOutKeyRangeArcs,
  layOutRingKeys,
  type RingKeyShape,
} from './keyShapes.ts'
import { layOutLookupPaths, type NumberedLookupHopArrow } from './lookupPathShapes.ts'
import {
  type ChordMessageShape,
  type CompletedHopArrow,
  layOutChordMessages,
  layOutCompletedHopArrows,
} from './messageShapes.ts'
import {
  createRingNodeRadiusGetter,
  type JoiningNodeShape,
  layOutJoiningNode,
  layOutRingNodeLabels,
  layOutRingNodes,
  type RingNodeShape,
} from './nodeShapes.ts'
import { layOutPointerArrows, type RingPointerArrow } from './pointerArrows.ts'
import type { StoredKeyShape } from './replicaShapes.ts'
import type { RingMeasurements } from './ringMeasurements.ts'
import { computeRingViewport, type RingViewport } from './ringViewport.ts'

/** All shapes of the ring figure at one frame. */
export interface ChordRingShapes {
  /**
   * The visible part of the ring. If a canvas draws the ring, the lists below hold only the shapes of the current step.
   */
  readonly viewport: RingViewport
  readonly route: readonly CompletedHopArrow[]
  readonly nodes: readonly RingNodeShape[]
  readonly names: readonly RingNodeLabel[]
  /** The node that is about to join. */
  readonly newcomer?: JoiningNodeShape | undefined
  readonly arcs: readonly KeyRangeArc[]
  readonly keys: readonly RingKeyShape[]
  readonly keyTransfer?: RingKeyTransfer | undefined
  readonly pointers: readonly RingPointerArrow[]

  readonly fingers: readonly FingerArrow[]
  readonly messages: readonly ChordMessageShape[]
  /** The paths of the compared lookups. */
  readonly paths?: readonly NumberedLookupHopArrow[]
  readonly interval?: ShadedInterval | undefined
  readonly measurements?: RingMeasurements
  readonly replicas?: readonly StoredKeyShape[]
  /** The factor that enlarges `replicas`, if they are the only keys in the figure. */
  readonly replicaScale?: number
  readonly captions?: readonly RingCaption[]
}

/** On a longer route, only the first node and the latest hops stand out, because more labels would crowd the ring. */
const MAX_HIGHLIGHTED_HOPS = 8

/**
 * Lays out all shapes on the ring at one frame.
 * @param viewport the visible part of the ring, if it is zoomed in.
 * @param hovered the node under the pointer.
 * @param interval the interval to shade. The keys inside it are highlighted.
 */
export function layOutChordRing(
  frame: ChordFrame,
  focus: DisplayedStepDetails,
  baseLayout: SizedRingLayout,
  selected: DhtId | undefined,
  toggles: ChordToggleValues,
  viewport: RingViewport = computeRingViewport(buildRingSnapshot(frame, focus), baseLayout),
  hovered?: DhtId,
  interval?: ShadedInterval,
): ChordRingShapes {
  const fingerOwner = toggles.fingers ? selected : undefined
  const isUserRequest = findChordLookupTarget(focus)?.isKey === true
  // The route of a join or a finger lookup explains nothing once the request has found its answer.
  const isForwarding = (frame.last?.facts as readonly ChordFact[] | undefined)?.some(
    (fact) => 'hop' in fact && !fact.hop.owner,
  )
  const route =
    toggles.route && (isUserRequest || isForwarding)
      ? (listIterativeRequests(frame) ??
        findHopsOfCurrentRequest(
          frame,
          { label: (message) => formatChordMessageLabel(message as ChordMessage) },
          isUserRequest,
        ))
      : []
  const visited = isUserRequest ? listMessageEndpoints(route) : []
  const highlighted = route.length > MAX_HIGHLIGHTED_HOPS ? [...visited.slice(0, 1), ...visited.slice(-2)] : visited
  const listOwner = toggles.lists ? selected : undefined
  const inFocus = new Set([...(focus.nodes as readonly DhtId[]), ...highlighted])
  const table = fingerOwner === undefined ? [] : (frame.state(fingerOwner)?.fingers ?? [])
  const onRoute = new Set(listMessageEndpoints([...route, ...visibleMessages(frame).map(({ record }) => record)]))
  const joining = findNextJoiningNode(frame)
  const newcomer = joining === undefined ? undefined : layOutJoiningNode(viewport, joining)
  const nodes = layOutRingNodes(viewport, inFocus, selected, onRoute, table, hovered, newcomer)
  const names = layOutRingNodeLabels(viewport, newcomer ? [...nodes, newcomer] : nodes)
  const clip = (curve: BezierCurve) => (viewport.box === undefined ? curve : clipCurve(curve, viewport.box))
  const ring = { ...viewport, frame, focus, nodes, radiusOf: createRingNodeRadiusGetter(nodes), clip }
  const previous = route.findLast(({ to }) => to === fingerOwner)?.from as DhtId | undefined
  const asker = toggles.staleFingers ? (frame.operations.at(-1)?.node as DhtId | undefined) : undefined
  const stale = asker === undefined ? [] : layOutStaleFingerArrows(ring, asker)
  const fingers = [
    ...(fingerOwner === undefined ? [] : layOutFingerArrows(ring, fingerOwner, previous)).filter(
      ({ from, to }) => !stale.some((arrow) => arrow.from === from && arrow.to === to),
    ),
    ...stale,
    ...(listOwner === undefined ? [] : layOutSuccessorListArrows(ring, listOwner)),
  ]
  // A lost message draws its own path.
  const delivered = route.filter(({ from, to }) => !frame.lostNow.some((lost) => lost.from === from && lost.to === to))
  const hops = layOutCompletedHopArrows(ring, delivered, isUserRequest)
  const pointers = layOutPointerArrows(ring, toggles)
  // A message replaces the arrow of the finger that it follows, so it need not avoid that arrow.
  const otherFingers = fingers.filter(
    ({ to, tone }) => tone === 'new' || !frame.inFlight.some((message) => message.to === to),
  )
  // Only a wide sector has space for a message's label between its edges.
  const edges =
    interval && clockwiseAngle(viewport.layout, interval.from, interval.to) > Math.PI / 3
      ? [interval.from, interval.to]
      : []
  const messages = layOutChordMessages(
    ring,
    names,
    [
      ...edges.map((id) => samplePointsOnSegment(viewport.layout.centre, ringPointAtId(viewport.layout, id))),
      ...[...otherFingers, ...hops].map(({ curve }) => samplePointsOnCurve(curve)),
      // Predecessor arrows share the inside of the ring with messages. They are hidden while a request is routed.
      ...pointers
        .filter(({ kind, tone }) => tone === 'new' || (kind === 'predecessor' && !isUserRequest && hops.length === 0))
        .map(({ points }) => points),
    ],
    edges.length > 0 ? 'wide' : interval ? 'narrow' : 'none',
  )
  return {
    viewport,
    nodes,
    names,
    newcomer,
    arcs: toggles.ownership && !viewport.usesCanvas ? layOutKeyRangeArcs(viewport, selected) : [],
    keys: toggles.keys ? layOutRingKeys(ring, interval) : [],
    keyTransfer: toggles.keys ? findKeyTransfer(frame) : undefined,
    route: hops,
    pointers,
    fingers,
    interval,
    messages,
  }
}

/**
 * Replaces the pointer arrows with the numbered paths of the compared lookups. The arrows can be hidden because a
 * lookup does not change any pointer.
 */
export function withComparedLookupPaths(
  shapes: ChordRingShapes,
  comparison: SameKeyLookupPair,
  mode: ChordConfig['mode'],
  shown: VisibleLookupPaths,
): ChordRingShapes {
  const { layout } = shapes.viewport
  const radiusOf = createRingNodeRadiusGetter(shapes.nodes)
  const messages = shapes.messages.map((message) => ({ ...message, hop: undefined }))
  const labels = messages.map((message) => getMessageRectBetweenSteps(message))
  const paths = layOutLookupPaths(comparison, layout, radiusOf, mode, shown).map((path) => ({
    ...path,
    isNumberCovered:
      !isRectClearOfObstacles(rectCenteredAt(path.numberAt, 14), labels) ||
      shapes.nodes.some(({ at, radius }) => distance(at, path.numberAt) < radius + 7),
  }))
  return { ...shapes, pointers: [], messages, paths }
}

/** A click selects a node if it is at most this many units from the node's center. */
const HIT_RADIUS = 14

/**
 * Returns the node at a point of a ring that is drawn on a canvas. An active or selected node has priority over the
 * nearest node.
 */
export function findRingNodeAtPoint({ nodes, viewport }: ChordRingShapes, at: Point): DhtId | undefined {
  const hit = nodes.findLast((node) => (node.active || node.selected) && distance(at, node.at) <= node.radius)
  return hit?.id ?? findNearestRingNode(viewport.layout, viewport.snapshot.ids, at, HIT_RADIUS)
}
