import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { type ChordMessage, type ChordState, chordMessageLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { clipCurve, isPointInBounds } from '../../../scene/graphics/camera.ts'
import { type BezierCurve, distance, type Point, pointOnCurve } from '../../../scene/graphics/geometry.ts'
import { findRequestRoute } from '../../dht/ring/requestRoute.ts'
import { type RingLayout, ringPointOf } from '../../dht/ring/ringGeometry.ts'
import { isRingDense } from '../../dht/ring/ringNodes.ts'
import { findNearestRingNode } from '../../dht/ring/ringViewport.ts'
import type { ShownLookupPaths } from '../components/useShownLookupPaths.ts'
import { firstFingerNumberOf } from '../model/fingerRows.ts'
import type { LookupComparison } from '../model/lookupComparison.ts'
import { buildRingSnapshot, findNextJoiningNode } from '../model/ringSnapshot.ts'
import type { ChordToggleVisibility } from '../model/ringToggles.ts'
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
import { type LookupHopShape, layOutLookupPaths } from './lookupPathShapes.ts'
import { type ChordMessageShape, layOutChordMessages, layOutRouteHops, type RouteHopShape } from './messageShapes.ts'
import {
  createRingNodeRadiusLookup,
  type JoiningNodeShape,
  layOutJoiningNode,
  layOutRingNodeLabels,
  layOutRingNodes,
  type RingNodeLabel,
  type RingNodeShape,
} from './nodeShapes.ts'
import { layOutPointerArrows, type RingPointerArrow } from './pointerArrows.ts'
import { type CurveClipper, computeRingViewport, type RingViewport } from './ringViewport.ts'

/** On a dense ring, shorter fingers are not drawn. In pixels before zoom. */
const MIN_FINGER_LENGTH = 26

/** On a dense ring, clips the finger arrows to the viewport and keeps only the labels that fit. */
function clipFingerArrows(
  arrows: readonly FingerArrow[],
  { layout, snapshot, area }: RingViewport,
  clip: CurveClipper,
): readonly FingerArrow[] {
  if (!isRingDense(snapshot.ids.length)) return arrows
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
    const length = distance(ringPointOf(layout, arrow.from), ringPointOf(layout, arrow.to))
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
  /** The visible part of the ring. If a canvas draws it, the shapes cover only the current event. */
  readonly scene: RingViewport
  readonly route: readonly RouteHopShape[]
  readonly nodes: readonly RingNodeShape[]
  readonly names: readonly RingNodeLabel[]
  /** The node that is about to join. */
  readonly newcomer?: JoiningNodeShape | undefined
  readonly arcs: readonly KeyRangeArc[]
  readonly keys: readonly RingKeyShape[]
  readonly keyTransfer?: RingKeyTransfer | undefined
  readonly pointers: readonly RingPointerArrow[]
  /** An arrow has no label if there is no space for one. */
  readonly fingers: readonly FingerArrow[]
  readonly messages: readonly ChordMessageShape[]
  /** The paths of the compared lookups. */
  readonly paths?: readonly LookupHopShape[]
}

/**
 * Lays out all shapes on the ring at one frame.
 * @param scene the visible part of the ring, if it is zoomed in.
 * @param hovered the node under the pointer.
 */
export function layOutChordRing(
  frame: Frame<ChordState>,
  focus: DisplayedStepDetails,
  baseLayout: RingLayout,
  selected: DhtId | undefined,
  toggles: ChordToggleVisibility,
  scene: RingViewport = computeRingViewport(buildRingSnapshot(frame, focus), baseLayout),
  hovered?: DhtId,
): ChordRingShapes {
  const { layout } = scene
  const route = toggles.route
    ? findRequestRoute(frame, { label: (message) => chordMessageLabel(message as ChordMessage) })
    : []
  const inFocus = new Set<DhtId>(focus.nodes as readonly DhtId[])
  const table = toggles.fingers && selected !== undefined ? (frame.state(selected)?.fingers ?? []) : []
  const onRoute = new Set(
    [...route, ...frame.inFlight, ...frame.lostNow].flatMap(({ from, to }) => [from, to] as DhtId[]),
  )
  const nodes = layOutRingNodes(scene, selected, inFocus, onRoute, table, hovered)
  const clip = (curve: BezierCurve) => (scene.box === undefined ? curve : clipCurve(curve, scene.box))
  const fingers =
    toggles.fingers && selected !== undefined
      ? layOutFingerArrows(frame, focus, layout, selected, nodes, firstFingerNumberOf(frame))
      : []
  const shown = clipFingerArrows(fingers, scene, clip)
  const newcomer = findNextJoiningNode(frame)
  const messages = layOutChordMessages(frame, scene, nodes, fingers, clip)
  return {
    scene,
    nodes,
    names: layOutRingNodeLabels(scene, nodes),
    newcomer: newcomer === undefined ? undefined : layOutJoiningNode(scene, newcomer),
    arcs: toggles.ownership ? layOutKeyRangeArcs(scene, focus, selected) : [],
    keys: toggles.keys ? layOutRingKeys(scene, findChordLookupTarget(focus)) : [],
    keyTransfer: toggles.keys ? findKeyTransfer(frame) : undefined,
    route: layOutRouteHops(route, layout, nodes, clip),
    pointers: layOutPointerArrows(frame, focus, scene, nodes, toggles, clip),
    fingers: moveFingerLabelsOffMessages(shown, messages, nodes, layout.zoom),
    messages,
  }
}

/**
 * Replaces the pointer arrows with the numbered paths of the compared lookups. The arrows can be hidden because a
 * lookup does not change any pointer.
 */
export function withLookupPaths(
  shapes: ChordRingShapes,
  comparison: LookupComparison,
  mode: ChordConfig['mode'],
  shown: ShownLookupPaths,
): ChordRingShapes {
  const { layout } = shapes.scene
  const radiusOf = createRingNodeRadiusLookup(shapes.nodes, layout.zoom)
  return { ...shapes, pointers: [], paths: layOutLookupPaths(comparison, layout, radiusOf, mode, shown) }
}

/** The maximum distance of a click from a node's center, in pixels. */
const HIT_RADIUS = 14

/**
 * Returns the node at a point of a ring that is drawn on a canvas. An active or selected node has priority over the
 * nearest node.
 */
export function findRingNodeAtPoint({ nodes, scene }: ChordRingShapes, at: Point): DhtId | undefined {
  const hit = nodes.findLast((node) => (node.active || node.selected) && distance(at, node.at) <= node.radius)
  return hit?.id ?? findNearestRingNode(scene.layout, scene.snapshot.ids, at, HIT_RADIUS)
}
