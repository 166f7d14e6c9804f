import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { clockwiseAngle } from '../../../scene/graphics/ringGeometry.ts'
import type { SizedRingLayout } from './ringSizes.ts'

/** With at least this many nodes, nodes are drawn as dots without an identifier inside. */
const MIN_DENSE_NODES = 33

/** Whether the nodes are drawn as dots, with identifier labels next to only a few of them. */
export function areRingNodesDrawnAsDots(nodes: number): boolean {
  return nodes >= MIN_DENSE_NODES
}

/** Returns the average distance between adjacent nodes. */
export function meanNodeSpacing({ radius }: RingLayout, nodes: number): number {
  return (2 * Math.PI * radius) / Math.max(1, nodes)
}

/**
 * Nodes that are drawn as dots get identifier labels only if their average spacing is at least this large.
 */
export const MIN_NODE_SPACING_FOR_LABELS = 32

/** The maximum radius of a node that is too small to contain its identifier. */
const MAX_DOT_RADIUS = 8

/** With less than this share of the smallest circle, the identifiers of two neighbors would overlap. */
const MIN_SHARE_FOR_SEPARATE_IDS = 0.72
/** The minimum and maximum radius of a virtual node that is labeled with its machine's letter.
 */
const LETTERED_RADIUS = { min: 4, max: 6 }

/** Returns the minimum radius of a circle that can contain an identifier of this ring. */
function minRadiusForId({ size }: RingLayout): number {
  return Math.max(9, 3.7 * String(size - 1).length)
}

const NODE_RADIUS = { normal: 18, maxForLongId: 26 }

/** A node grows by this factor while it is selected or takes part in the current step. */
export const ACTIVE_NODE_SCALE = 21 / 18
export const MAX_ACTIVE_DOT_RADIUS = 9

/** A number with more digits needs a larger circle. */
const MAX_SHORT_ID = 999

/** Returns the radius that an identifier such as "N118" or "40960" needs, or undefined for short, plain numbers. */
function minRadiusForLongId({ notation, size, sizes, largestNodeId }: SizedRingLayout): number | undefined {
  const id = largestNodeId ?? size - 1
  const widest = notation?.formatNode(id) ?? `${id}`
  const isLong = widest !== `${id}` || (largestNodeId ?? 0) > MAX_SHORT_ID
  return isLong ? estimateTextWidth(widest, sizes.smallText) / 2 + 1 : undefined
}

/** Returns the radius of an idle node without close neighbors. It is small if its label must go beside it. */
export function fullRingNodeRadius(layout: SizedRingLayout): number {
  const wanted = (minRadiusForLongId(layout) ?? 0) + 3
  return wanted > NODE_RADIUS.maxForLongId ? layout.sizes.minNodeRadius : Math.max(NODE_RADIUS.normal, wanted)
}

/** Returns the radius up to which the node `sorted[i]` stays clear of neighbors of the same size. */
export function maxRadiusBetweenNeighbors(layout: RingLayout, sorted: readonly number[], i: number): number {
  const id = sorted[i] as number
  const before = sorted.at(i - 1) as number
  const after = sorted[(i + 1) % sorted.length] as number
  return (Math.min(clockwiseAngle(layout, before, id), clockwiseAngle(layout, id, after)) * layout.radius) / 2 - 2
}

/** Returns the radius of the node `sorted[i]`. Nodes with close neighbors are smaller so that they do not overlap. */
export function ringNodeRadius(layout: SizedRingLayout, sorted: readonly number[], i: number): number {
  const { sizes } = layout
  const count = sorted.length
  const maxRadius = fullRingNodeRadius(layout)
  const fits = Math.min(maxRadius, maxRadiusBetweenNeighbors(layout, sorted, i))
  if (layout.lettered) return clamp(fits, LETTERED_RADIUS.min, LETTERED_RADIUS.max)
  if (!areRingNodesDrawnAsDots(count))
    return Math.max(fits, fits < MIN_SHARE_FOR_SEPARATE_IDS * sizes.minNodeRadius ? 4 : sizes.minNodeRadius)
  const minRadius = minRadiusForLongId(layout) ?? minRadiusForId(layout)
  const spacing = meanNodeSpacing(layout, count)
  const dot = clamp(spacing / Math.PI, 3, 6)
  if (spacing < MIN_NODE_SPACING_FOR_LABELS) return dot
  if (fits >= minRadius && minRadius <= maxRadius) return fits
  return clamp(fits, dot, MAX_DOT_RADIUS)
}

/** Whether the identifier fits inside a node of this radius. */
export function idFitsInsideNode(layout: SizedRingLayout, radius: number, nodes: number): boolean {
  if (layout.lettered) return false
  const forLongId = minRadiusForLongId(layout)
  if (forLongId !== undefined) return radius >= forLongId
  if (areRingNodesDrawnAsDots(nodes)) return radius >= minRadiusForId(layout)
  // On a ring with few nodes, a long identifier may stick out of its circle a little. It counts as not fitting only if
  // close neighbors have shrunk the circle below this radius.
  return radius >= layout.sizes.minNodeRadius * clamp(0.41 * String(layout.size - 1).length - 0.33, 0.94, 1.33)
}
