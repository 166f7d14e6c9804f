import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { type ChordMessage, formatChordMessageLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { clipCurve, isPointInBounds } from '../../../scene/graphics/camera.ts'
import { type BezierCurve, distance, type Point, pointOnCurve } from '../../../scene/graphics/geometry.ts'
import { findHopsOfCurrentRequest, listMessageEndpoints } from '../../dht/ring/requestRoute.ts'
import { type RingLayout, ringPointAtId } from '../../dht/ring/ringGeometry.ts'
import type { RingNodeLabel } from '../../dht/ring/ringLabels.ts'
import { areRingNodesDrawnAsDots } from '../../dht/ring/ringNodes.ts'
import { findNearestRingNode } from '../../dht/ring/ringViewport.ts'
import type { VisibleLookupPaths } from '../components/useVisibleLookupPaths.ts'
import type { SameKeyLookupPair } from '../model/lookupComparison.ts'
import { buildRingSnapshot, findNextJoiningNode } from '../model/ringSnapshot.ts'
import type { ChordToggleValues } from '../model/ringToggles.ts'
import type { ChordFrame } from '../typedRun.ts'
import { moveFingerLabelsOffMessages } from './avoidMessages.ts'
import { findKeyTransfer, type RingKeyTransfer } from './changeAnimation.ts'
import { FINGER_LABEL_SIZE, type FingerArrow, fingerLabelWidth, layOutFingerArrows } from './fingerArrows.ts'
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
import type { RingWithPositionedNodes } from './nodeShapes.ts'
import {
  createRingNodeRadiusGetter,
  type JoiningNodeShape,
  layOutJoiningNode,
  layOutRingNodeLabels,
  layOutRingNodes,
  type RingNodeShape,
} from './nodeShapes.ts'
import { layOutPointerArrows, type RingPointerArrow } from './pointerArrows.ts'
import { computeRingViewport, type RingViewport } from './ringViewport.ts'

/** On a ring with many nodes, a finger arrow shorter than this is not drawn. In pixels before zoom. */
const MIN_FINGER_LENGTH = 26

/** On a ring with many nodes, clips the finger arrows to the viewport and keeps only the labels that fit. */
function clipFingerArrows(
  { layout, snapshot, area, clip }: RingWithPositionedNodes,
  arrows: FingerArrow[],
): FingerArrow[] {
  if (!areRingNodesDrawnAsDots(snapshot.ids.length)) return arrows
  const { zoom } = layout
  const taken: { at: Point; width: number }[] = []
  const isFree = (at: Point, width: number) =>
    (area === undefined || isPointInBounds(area, at)) &&
    taken.every(
      (o) =>
        Math.abs(o.at.x - at.x) > (o.width + width) / 2 || Math.abs(o.at.y - at.y) > FINGER_LABEL_SIZE.height * zoom,
    )
  // Place the longest fingers first, because their labels are the most informative and have the most candidate
  // positions.
  return arrows.toReversed().flatMap((arrow): FingerArrow[] => {
    const length = distance(ringPointAtId(layout, arrow.from), ringPointAtId(layout, arrow.to))
    const curve = length < MIN_FINGER_LENGTH * zoom ? undefined : clip(arrow.curve)
    if (curve === undefined) return []
    const width = fingerLabelWidth(arrow.label, zoom)
    const candidates = [0.5, 0.6, 0.4, 0.7, 0.8, 0.3].map((t) => pointOnCurve(curve, t))
    const at = candidates.find((candidate) => isFree(candidate, width))
    if (at === undefined) return [{ ...arrow, curve, label: '' }]
    taken.push({ at, width })
    return [{ ...arrow, curve, labelAt: at }]
  })
}

/** All shapes of the ring figure at one frame. */
export interface ChordRingShapes {
  /**
   * The visible part of the ring. If a canvas draws the ring, the lists below hold only the shapes of the current step.
   */
  readonly scene: RingViewport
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
}

/**
 * Lays out all shapes on the ring at one frame.
 * @param scene the visible part of the ring, if it is zoomed in.
 * @param hovered the node under the pointer.
 */
export function layOutChordRing(
  frame: ChordFrame,
  focus: DisplayedStepDetails,
  baseLayout: RingLayout,
  selected: DhtId | undefined,
  toggles: ChordToggleValues,
  scene: RingViewport = computeRingViewport(buildRingSnapshot(frame, focus), baseLayout),
  hovered?: DhtId,
): ChordRingShapes {
  const fingerOwner = toggles.fingers ? selected : undefined
  const route = toggles.route
    ? findHopsOfCurrentRequest(frame, { label: (message) => formatChordMessageLabel(message as ChordMessage) })
    : []
  const inFocus = new Set(focus.nodes as readonly DhtId[])
  const table = fingerOwner === undefined ? [] : (frame.state(fingerOwner)?.fingers ?? [])
  const onRoute = new Set(listMessageEndpoints([...route, ...frame.inFlight, ...frame.lostNow]))
  const nodes = layOutRingNodes(scene, selected, inFocus, onRoute, table, hovered)
  const clip = (curve: BezierCurve) => (scene.box === undefined ? curve : clipCurve(curve, scene.box))
  const ring = { ...scene, frame, focus, nodes, radiusOf: createRingNodeRadiusGetter(nodes), clip }
  const fingers = fingerOwner === undefined ? [] : layOutFingerArrows(ring, fingerOwner)
  const newcomer = findNextJoiningNode(frame)
  const messages = layOutChordMessages(ring, fingers)
  return {
    scene,
    nodes,
    names: layOutRingNodeLabels(scene, nodes),
    newcomer: newcomer === undefined ? undefined : layOutJoiningNode(scene, newcomer),
    arcs: toggles.ownership ? layOutKeyRangeArcs(scene, focus, selected) : [],
    keys: toggles.keys ? layOutRingKeys(scene, findChordLookupTarget(focus)) : [],
    keyTransfer: toggles.keys ? findKeyTransfer(frame) : undefined,
    route: layOutCompletedHopArrows(ring, route),
    pointers: layOutPointerArrows(ring, toggles),
    fingers: moveFingerLabelsOffMessages(clipFingerArrows(ring, fingers), messages, nodes, scene.layout.zoom),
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
  const { layout } = shapes.scene
  const radiusOf = createRingNodeRadiusGetter(shapes.nodes, layout.zoom)
  return { ...shapes, pointers: [], paths: layOutLookupPaths(comparison, layout, radiusOf, mode, shown) }
}

/** A click selects a node if it is at most this many pixels from the node's center. */
const HIT_RADIUS = 14

/**
 * Returns the node at a point of a ring that is drawn on a canvas. An active or selected node has priority over the
 * nearest node.
 */
export function findRingNodeAtPoint({ nodes, scene }: ChordRingShapes, at: Point): DhtId | undefined {
  const hit = nodes.findLast((node) => (node.active || node.selected) && distance(at, node.at) <= node.radius)
  return hit?.id ?? findNearestRingNode(scene.layout, scene.snapshot.ids, at, HIT_RADIUS)
}
