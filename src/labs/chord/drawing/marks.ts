import type { World } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { ChordConfig } from '../../../protocols/chord/config.ts'
import { type ChordMessage, type ChordState, chordMessageLabel } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { clipCurve } from '../../../scene/camera.ts'
import type { FrameFocus } from '../../../scene/focus.ts'
import { type BezierCurve, distance, type Point } from '../../../scene/geometry.ts'
import type { RingLayout } from '../../../scene/ring.ts'
import { findNearestRingNode } from '../../../scene/ringView.ts'
import { findRequestRoute, type RouteHop } from '../../../scene/route.ts'
import type { Layers } from '../layers.ts'
import type { ShownPaths } from '../pathLayers.ts'
import { groundOf, newcomerOf } from '../picture/ground.ts'
import type { Comparison } from '../picture/lookups.ts'
import { type Handover, handoverOf } from './changeMarks.ts'
import { clearOfMessages } from './clearOfMessages.ts'
import { type FingerMark, fingerMarks } from './fingerMarks.ts'
import { fingersOnScreen } from './fingersOnScreen.ts'
import { type ArcMark, arcMarks, type KeyMark, keyMarks, soughtKey } from './groundMarks.ts'
import { type MessageMark, messageMarks, type RouteMark, routeMarks } from './messageMarks.ts'
import { type NameMark, type NewcomerMark, type NodeMark, nameMarks, newcomerMark, nodeMarks } from './nodeMarks.ts'
import { type PathMark, pathMarks } from './pathMarks.ts'
import { type PointerMark, pointerMarks } from './pointerMarks.ts'
import { type RingScene, ringScene } from './ringScene.ts'

/** All shapes of the ring figure at one frame. */
export interface RingMarks {
  /** The visible part of the ring. If a canvas draws it, the shapes cover only the current event. */
  readonly scene: RingScene
  readonly route: readonly RouteMark[]
  readonly nodes: readonly NodeMark[]
  readonly names: readonly NameMark[]
  /** The node that is about to join. */
  readonly newcomer?: NewcomerMark | undefined
  readonly arcs: readonly ArcMark[]
  readonly keys: readonly KeyMark[]
  readonly keyTransfer?: Handover | undefined
  readonly pointers: readonly PointerMark[]
  /** An arrow has no label if there is no space for one. */
  readonly fingers: readonly FingerMark[]
  readonly messages: readonly MessageMark[]
  /** The paths of the compared lookups. */
  readonly paths?: readonly PathMark[]
}

/**
 * Lays out all shapes on the ring at one frame.
 * @param scene the visible part of the ring, if it is zoomed in.
 * @param hovered the node under the pointer.
 */
export function ringMarks(
  frame: Frame<unknown>,
  focus: FrameFocus,
  home: RingLayout,
  selected: DhtId | undefined,
  layers: Layers,
  scene: RingScene = ringScene(groundOf(frame, focus), home),
  hovered?: DhtId,
): RingMarks {
  const world = frame as World<ChordState>
  const { layout } = scene
  const route = layers.route ? hopsOf(frame) : []
  const inFocus = new Set<DhtId>(focus.nodes as readonly DhtId[])
  const table = layers.fingers && selected !== undefined ? (world.state(selected)?.fingers ?? []) : []
  const onRoute = new Set<DhtId>(route.flatMap(({ from, to }) => [from as DhtId, to as DhtId]))
  const nodes = nodeMarks(scene, selected, inFocus, new Set([...onRoute, ...ends(frame)]), table, hovered)
  const radiusOf = new Map(nodes.map((node) => [node.id, node.radius]))
  const seen = (curve: BezierCurve) => (scene.box === undefined ? curve : clipCurve(curve, scene.box))
  const fingers =
    layers.fingers === true && selected !== undefined
      ? fingerMarks(world, focus, layout, selected, nodes, radiusOf)
      : []
  const shown = fingersOnScreen(fingers, scene, seen)
  const newcomer = newcomerOf(frame)
  const messages = messageMarks(frame, scene, nodes, fingers, seen)
  return {
    scene,
    nodes,
    names: nameMarks(scene, nodes),
    newcomer: newcomer === undefined ? undefined : newcomerMark(scene, newcomer),
    arcs: layers.ownership ? arcMarks(scene, focus, selected) : [],
    keys: layers.keys ? keyMarks(scene, soughtKey(focus)) : [],
    keyTransfer: layers.keys ? handoverOf(frame as Frame<ChordState>) : undefined,
    route: routeMarks(route, layout, radiusOf, seen),
    pointers: pointerMarks(world, focus, scene, nodes, layers, radiusOf, seen),
    fingers: clearOfMessages(shown, messages, nodes, layout.zoom),
    messages,
  }
}

/** Replaces the pointers with the numbered paths of the compared lookups. A lookup does not change any pointer. */
export function withPaths(
  marks: RingMarks,
  comparison: Comparison,
  mode: ChordConfig['mode'],
  shown: ShownPaths,
): RingMarks {
  const { layout } = marks.scene
  const radii = new Map(marks.nodes.map(({ id, radius }) => [id, radius]))
  const radiusOf = (id: DhtId) => radii.get(id) ?? 18 * layout.zoom
  return { ...marks, pointers: [], paths: pathMarks(comparison, layout, radiusOf, mode, shown) }
}

/** Returns the senders and receivers of the messages that are in flight or were just lost. */
function ends(frame: Frame<unknown>): DhtId[] {
  return [...frame.inFlight, ...frame.lostNow].flatMap(({ from, to }) => [from as DhtId, to as DhtId])
}

function hopsOf(frame: Frame<unknown>): RouteHop[] {
  return findRequestRoute(frame, { label: (message) => chordMessageLabel(message as ChordMessage) })
}

/** The maximum distance of a click from a node's center, in pixels. */
const REACH = 14

/**
 * Returns the node at a point of a ring that is drawn on a canvas. An active or selected node has priority over the
 * nearest node.
 */
export function nodeAt({ nodes, scene }: RingMarks, at: Point): DhtId | undefined {
  const hit = nodes.findLast((node) => (node.active || node.selected) && distance(at, node.at) <= node.radius)
  return hit?.id ?? findNearestRingNode(scene.layout, scene.snapshot.ids, at, REACH)
}
