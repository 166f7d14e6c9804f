import { clamp } from '../../../scene/graphics/geometry.ts'
import { clockwiseAngle, type RingLayout } from './ringGeometry.ts'

/** With at least this many nodes, nodes are drawn as dots without an identifier inside. */
const MIN_DENSE_NODES = 33

/** Whether the nodes are drawn as dots, with identifier labels next to only a few of them. */
export function areRingNodesDrawnAsDots(nodes: number): boolean {
  return nodes >= MIN_DENSE_NODES
}

/** Returns the average distance between adjacent nodes, in pixels. */
export function meanNodeSpacing({ radius }: RingLayout, nodes: number): number {
  return (2 * Math.PI * radius) / Math.max(1, nodes)
}

/**
 * Nodes that are drawn as dots get identifier labels only if their average spacing is at least this large, in pixels
 * before zoom.
 */
export const MIN_NODE_SPACING_FOR_LABELS = 32

/** The maximum radius of a node that is too small to contain its identifier, in pixels before zoom. */
const MAX_DOT_RADIUS = 8

/** With less space than this, in pixels, the identifiers of two neighbors would overlap, so both become dots. */
const MIN_RADIUS_FOR_SEPARATE_IDS = 6.5
/** The minimum and maximum radius of a virtual node that is labeled with its machine's letter, in pixels before zoom.
 */
const LETTERED_RADIUS = { min: 4, max: 6 }

/** Returns the minimum radius of a circle that can contain an identifier of this ring, in pixels before zoom. */
function minRadiusForId({ size }: RingLayout): number {
  return Math.max(9, 3.7 * String(size - 1).length)
}

/** Returns the radius of the node `sorted[i]`. Nodes with close neighbors are smaller so that they do not overlap. */
export function ringNodeRadius(layout: RingLayout, sorted: readonly number[], i: number): number {
  const { zoom, radius } = layout
  const count = sorted.length
  const id = sorted[i] as number
  const before = sorted.at(i - 1) as number
  const after = sorted[(i + 1) % count] as number
  const gap = Math.min(clockwiseAngle(layout, before, id), clockwiseAngle(layout, id, after)) * radius
  const maxRadius = 18 * zoom
  const fits = Math.min(maxRadius, gap / 2 - 2)
  if (layout.lettered) return clamp(fits, LETTERED_RADIUS.min * zoom, LETTERED_RADIUS.max * zoom)
  if (!areRingNodesDrawnAsDots(count)) return fits < MIN_RADIUS_FOR_SEPARATE_IDS ? Math.max(4, fits) : Math.max(9, fits)
  const minRadius = minRadiusForId(layout) * zoom
  const spacing = meanNodeSpacing(layout, count)
  const dot = clamp(spacing / Math.PI, 3, 6) * zoom
  if (spacing < MIN_NODE_SPACING_FOR_LABELS * zoom) return dot
  if (fits >= minRadius && minRadius <= maxRadius) return fits
  return clamp(fits, dot, MAX_DOT_RADIUS * zoom)
}

/** Whether the identifier fits inside a node of this radius. */
export function idFitsInsideNode(layout: RingLayout, radius: number, nodes: number): boolean {
  if (layout.lettered) return false
  if (areRingNodesDrawnAsDots(nodes)) return radius >= minRadiusForId(layout) * layout.zoom
  // On a ring with few nodes, a long identifier may stick out of its circle a little. It counts as not fitting only if
  // close neighbors have shrunk the circle below this radius.
  const crowded = Math.min(12, 3.7 * String(layout.size - 1).length - 3)
  return radius >= Math.max(8.5, crowded)
}
