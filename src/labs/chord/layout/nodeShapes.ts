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
import { type RingLayout, ringPointAtId } from '../../dht/ring/ringGeometry.ts'
import { type RingNodeLabel, ringLabelPosition, ringLabelsOverlap } from '../../dht/ring/ringLabels.ts'
import { areRingNodesDrawnAsDots, idFitsInsideNode, ringNodeRadius } from '../../dht/ring/ringNodes.ts'
import { findRingNodeIndex, type RingNodeStatus } from '../model/ringSnapshot.ts'
import type { ChordFrame } from '../typedRun.ts'
import type { RingViewport } from './ringViewport.ts'

/** A node that is drawn as its own SVG element. */
export interface RingNodeShape {
  readonly id: DhtId
  readonly at: Point
  readonly radius: number
  readonly status: RingNodeStatus
  /**
   * The position of the label beside a node that is too small to contain it. Undefined if the label is inside or
   * hidden.
   */
  readonly labelAt: Point | undefined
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
  selected: DhtId | undefined,
  inFocus: ReadonlySet<DhtId>,
  onRoute: ReadonlySet<DhtId>,
  fingers: readonly DhtId[],
  hovered: DhtId | undefined,
): RingNodeShape[] {
  const count = snapshot.ids.length
  const dense = areRingNodesDrawnAsDots(count)
  const rank = (id: DhtId) => (id === selected || id === hovered ? 0 : inFocus.has(id) ? 1 : 2)
  const special = [selected, hovered, ...inFocus, ...onRoute, ...fingers].filter(isNotUndefined)
  const drawn = new Set(usesCanvas ? special : [...visible.map((i) => snapshot.ids[i] as DhtId), ...special])
  const labels: RingNodeLabel[] = []
  const shapes = sort(drawn, rank).flatMap((id): RingNodeShape[] => {
    const index = findRingNodeIndex(snapshot, id)
    if (index === undefined) return []
    const active = inFocus.has(id)
    const isEnlarged = active || id === selected
    const plain = ringNodeRadius(layout, snapshot.ids, index)
    const enlarged = enlargedRadius(plain, dense, layout.zoom)
    const radius = isEnlarged ? enlarged : plain
    // Labels grow with a zoom above 1. They do not shrink with a zoom below 1, because they would become unreadable.
    const zoom = Math.max(1, layout.zoom)
    const hasLabelInside = idFitsInsideNode({ ...layout, zoom: layout.zoom / zoom }, plain / zoom, count)
    const needsLabel = isEnlarged || id === hovered || (usesCanvas && onRoute.has(id))
    const labelAt = !hasLabelInside && needsLabel ? placeLabel(layout, id, enlarged, labels) : undefined
    const at = ringPointAtId(layout, id)
    const status = snapshot.statuses[index] as RingNodeStatus
    return [{ id, at, radius, status, labelAt, hasLabelInside, active, selected: id === selected }]
  })
  // Dots may overlap, so draw the active and selected nodes on top.
  const above = ({ active, selected }: RingNodeShape) => Number(dense && (active || selected))
  return shapes.sort((a, b) => above(a) - above(b) || a.id - b.id)
}

/**
 * Returns the enlarged radius of a node that is selected or takes part in the current step. A normal node grows
 * slightly. A node that is drawn as a small dot grows by half and has a minimum size, so that it is easy to find.
 */
function enlargedRadius(radius: number, dense: boolean, zoom: number): number {
  return !dense || radius > 9 * zoom ? radius * (21 / 18) : clamp(radius * 1.5, 6 * zoom, 9 * zoom)
}

/**
 * Places a label beside a node, or returns undefined if another label is in the way. `radius` is the node's size when
 * highlighted, so that the label does not move when the node grows.
 */
function placeLabel(layout: RingLayout, id: DhtId, radius: number, taken: RingNodeLabel[]): Point | undefined {
  const label = { id, at: ringLabelPosition(layout, id, radius) }
  if (taken.some((other) => ringLabelsOverlap(label, other, layout.zoom))) return undefined
  taken.push(label)
  return label.at
}

/** A node that is about to join, drawn at its future position on the ring. */
export type JoiningNodeShape = Pick<RingNodeShape, 'id' | 'at' | 'radius'> & { readonly nameAt: Point }

/** Lays out a node that is about to join. It gets the size that it will have after joining. */
export function layOutJoiningNode({ snapshot, layout }: RingViewport, id: DhtId): JoiningNodeShape {
  const ids = sortIdsAscending([...snapshot.ids, id])
  const radius = ringNodeRadius(layout, ids, ids.indexOf(id))
  const at = ringPointAtId(layout, id)
  const fitsInside = idFitsInsideNode(layout, radius, ids.length)
  return { id, at, radius, nameAt: fitsInside ? at : ringLabelPosition(layout, id, radius) }
}

/**
 * Places the labels of the nodes that `layOutRingNodes` has not labeled. A label that would overlap another is left
 * out.
 */
export function layOutRingNodeLabels(
  { snapshot, layout, labeled }: RingViewport,
  nodes: readonly RingNodeShape[],
): RingNodeLabel[] {
  const labels = nodes.flatMap(({ id, labelAt }) => (labelAt === undefined ? [] : [{ id, at: labelAt }]))
  const dense = areRingNodesDrawnAsDots(snapshot.ids.length)
  return labeled.flatMap((index) => {
    const id = snapshot.ids[index] as DhtId
    const radius = enlargedRadius(ringNodeRadius(layout, snapshot.ids, index), dense, layout.zoom)
    const mark = { id, at: ringLabelPosition(layout, id, radius) }
    return labels.some((label) => ringLabelsOverlap(label, mark, layout.zoom)) ? [] : [mark]
  })
}

/**
 * Returns a function from a node's identifier to its radius. A node that is not drawn has the default radius times
 * `zoom`.
 */
export function createRingNodeRadiusGetter(nodes: readonly RingNodeShape[], zoom = 1): (id: DhtId) => number {
  const radii = new Map(nodes.map(({ id, radius }) => [id, radius]))
  return (id) => radii.get(id) ?? 18 * zoom
}
