import { sort } from 'd3-array'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import { type DhtId, sortIdsAscending } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import {
  type BezierCurve,
  clamp,
  type PixelRect,
  type Point,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import { LabelPlacer } from '../../../scene/graphics/labelPlacer.ts'
import { ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { layOutRingNodeLabel, type RingNodeLabel } from '../../dht/ring/ringLabels.ts'
import {
  ACTIVE_NODE_SCALE,
  areRingNodesDrawnAsDots,
  idFitsInsideNode,
  MAX_ACTIVE_DOT_RADIUS,
  maxRadiusBetweenNeighbors,
  ringNodeRadius,
} from '../../dht/ring/ringNodes.ts'
import { findRingNodeIndex, type RingNodeStatus } from '../model/ringSnapshot.ts'
import type { ChordFrame } from '../typedRun.ts'
import type { RingViewport } from './ringViewport.ts'

/** A node that is drawn as its own SVG element. */
export interface RingNodeShape {
  readonly id: DhtId
  readonly at: Point
  readonly radius: number
  readonly status: RingNodeStatus
  /** The label beside a highlighted node that is too small to contain its identifier. */
  readonly label: RingNodeLabel | undefined
  /** Whether the identifier fits inside the node's circle. */
  readonly hasLabelInside: boolean
  /** Whether the node takes part in the current event. */
  readonly active: boolean
  readonly selected: boolean
}

/**
 * The visible ring at one frame, after its nodes are laid out. Arrows and messages are laid out between these nodes.
 */
export interface RingWithPositionedNodes extends RingViewport {
  readonly frame: ChordFrame
  readonly focus: DisplayedStepDetails
  readonly nodes: readonly RingNodeShape[]
  radiusOf(id: DhtId): number
  /** Returns the visible part of a curve, or undefined if none of it is visible. */
  clip(curve: BezierCurve): BezierCurve | undefined
}

export const squareAroundRingNode = ({ at, radius }: Pick<RingNodeShape, 'at' | 'radius'>): PixelRect =>
  rectCenteredAt(at, 2 * radius)

/**
 * Lays out all visible nodes. If a canvas draws the ring, only a few nodes need their own shape: the nodes of the
 * current step, the nodes on the lookup's route, the selected node and its finger targets.
 */
export function layOutRingNodes(
  { snapshot, layout, visible, usesCanvas }: RingViewport,
  inFocus: ReadonlySet<DhtId>,
  selected?: DhtId,
  onRoute: ReadonlySet<DhtId> = inFocus,
  fingers: readonly DhtId[] = [],
  hovered?: DhtId,
  newcomer?: JoiningNodeShape,
): RingNodeShape[] {
  const count = snapshot.ids.length
  const dense = areRingNodesDrawnAsDots(count)
  const rank = (id: DhtId) => (id === selected || id === hovered ? 0 : inFocus.has(id) ? 1 : 2)
  const special = [selected, hovered, ...inFocus, ...onRoute, ...fingers].filter(isNotUndefined)
  const drawn = new Set(usesCanvas ? special : [...visible.map((i) => snapshot.ids[i] as DhtId), ...special])
  const placer = new LabelPlacer(newcomer?.label && [newcomer.label])
  const shapes = sort(drawn, rank).flatMap((id): RingNodeShape[] => {
    const index = findRingNodeIndex(snapshot, id)
    if (index === undefined) return []
    const active = inFocus.has(id)
    const isEnlarged = active || id === selected
    const plain = ringNodeRadius(layout, snapshot.ids, index)
    const enlarged = enlargedRadius(plain, dense)
    const maxRadius = dense ? enlarged : maxRadiusBetweenNeighbors(layout, snapshot.ids, index)
    const radius = isEnlarged ? Math.max(plain, Math.min(enlarged, maxRadius)) : plain
    const hasLabelInside = idFitsInsideNode(layout, plain, count)
    const needsLabel = isEnlarged || id === hovered || (usesCanvas && onRoute.has(id))
    // The label has the same place when the node grows.
    const label = !hasLabelInside && needsLabel ? placer.place([layOutRingNodeLabel(layout, id, enlarged)]) : undefined
    const at = ringPointAtId(layout, id)
    const status = snapshot.statuses[index] as RingNodeStatus
    return [{ id, at, radius, status, label, hasLabelInside, active, selected: id === selected }]
  })
  // Dots may overlap, so draw the active and selected nodes on top.
  const above = ({ active, selected }: RingNodeShape) => Number(dense && (active || selected))
  return shapes.sort((a, b) => above(a) - above(b) || a.id - b.id)
}

/**
 * Returns the enlarged radius of a node that is selected or takes part in the current step. A normal node grows
 * slightly. A node that is drawn as a small dot grows by half and has a minimum size, so that it is easy to find.
 */
function enlargedRadius(radius: number, dense: boolean): number {
  return !dense || radius > MAX_ACTIVE_DOT_RADIUS
    ? radius * ACTIVE_NODE_SCALE
    : clamp(radius * 1.5, 6, MAX_ACTIVE_DOT_RADIUS)
}

/** A node that is about to join, drawn at its future position on the ring. */
export type JoiningNodeShape = Pick<RingNodeShape, 'id' | 'at' | 'radius' | 'label'>

/** Lays out a node that is about to join. It gets the size that it will have after joining. */
export function layOutJoiningNode({ snapshot, layout }: RingViewport, id: DhtId): JoiningNodeShape {
  const ids = sortIdsAscending([...snapshot.ids, id])
  const radius = ringNodeRadius(layout, ids, ids.indexOf(id))
  const at = ringPointAtId(layout, id)
  const fitsInside = idFitsInsideNode(layout, radius, ids.length)
  return { id, at, radius, label: fitsInside ? undefined : layOutRingNodeLabel(layout, id, radius) }
}

/**
 * Places the labels of the nodes that `layOutRingNodes` has not labeled. A label that would overlap another is left
 * out.
 */
export function layOutRingNodeLabels(
  { snapshot, layout, labeled }: RingViewport,
  nodes: readonly Pick<RingNodeShape, 'label'>[],
): RingNodeLabel[] {
  const placer = new LabelPlacer(nodes.flatMap(({ label }) => label ?? []))
  const dense = areRingNodesDrawnAsDots(snapshot.ids.length)
  return labeled.flatMap((index) => {
    const id = snapshot.ids[index] as DhtId
    const radius = enlargedRadius(ringNodeRadius(layout, snapshot.ids, index), dense)
    return placer.place([layOutRingNodeLabel(layout, id, radius)]) ?? []
  })
}

/** Returns a function from a node's identifier to its radius. A node that is not drawn has the default radius. */
export function createRingNodeRadiusGetter(nodes: readonly RingNodeShape[]): (id: DhtId) => number {
  const radii = new Map(nodes.map(({ id, radius }) => [id, radius]))
  return (id) => radii.get(id) ?? 18
}
