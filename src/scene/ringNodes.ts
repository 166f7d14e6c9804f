import { type RingLayout, spanOf } from './ring.ts'

/** With at least this many nodes, nodes are drawn as dots without an identifier inside. */
const DENSE = 33

/** Whether the nodes are drawn as dots, with identifier labels next to only a few of them. */
export function isDense(nodes: number): boolean {
  return nodes >= DENSE
}

/** Returns the average distance between adjacent nodes, in pixels. */
export function meanGap({ radius }: RingLayout, nodes: number): number {
  return (2 * Math.PI * radius) / Math.max(1, nodes)
}

/** The average spacing at which dots can have identifier labels next to them, in pixels before zoom. */
export const SPREAD = 32

/** The maximum radius of a node that is too small to contain its identifier, in pixels before zoom. */
const LARGEST_DOT = 8

/** The minimum and maximum radius of a node with a letter next to it, in pixels before zoom. */
const LETTERED = [4, 6] as const

/** Returns the minimum radius of a circle that can contain an identifier of this ring, in pixels before zoom. */
function holding({ size }: RingLayout): number {
  return Math.max(9, 3.7 * String(size - 1).length)
}

/** Returns the radius of node number `i`. Nodes with close neighbors are smaller so that they do not overlap. */
export function nodeRadius(layout: RingLayout, sorted: readonly number[], i: number): number {
  const { zoom, radius } = layout
  const count = sorted.length
  const id = sorted[i] as number
  const before = sorted[(i - 1 + count) % count] as number
  const after = sorted[(i + 1) % count] as number
  const gap = Math.min(spanOf(layout, before, id), spanOf(layout, id, after)) * radius
  const largest = 18 * zoom
  const fits = Math.min(largest, gap / 2 - 2)
  if (layout.lettered) return Math.max(LETTERED[0] * zoom, Math.min(LETTERED[1] * zoom, fits))
  if (!isDense(count)) return Math.max(9, fits)
  const least = holding(layout) * zoom
  const apart = meanGap(layout, count)
  const dot = Math.max(3, Math.min(6, apart / Math.PI)) * zoom
  if (apart < SPREAD * zoom) return dot
  if (fits >= least && least <= largest) return fits
  return Math.max(dot, Math.min(LARGEST_DOT * zoom, fits))
}

/** Whether the identifier fits inside a node of this radius. */
export function holdsName(layout: RingLayout, radius: number, nodes: number): boolean {
  if (layout.lettered) return false
  if (isDense(nodes)) return radius >= holding(layout) * layout.zoom
  // On a sparse ring a long identifier may overflow its circle, except where nodes are close together.
  const crowded = Math.min(12, 3.7 * String(layout.size - 1).length - 3)
  return radius >= Math.max(8.5, crowded)
}
