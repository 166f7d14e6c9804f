import { least } from 'd3-array'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import {
  distance,
  interpolatePoints,
  type PixelRect,
  rectCenter,
  rectCenteredAt,
} from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { listMessageEndpoints } from '../../dht/ring/requestRoute.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import { trimCurveAtNodeEdges } from './curves.ts'
import type { DhtFigureLayout, OverlayNodeShape } from './overlayLayout.ts'
import { createOverlayNodeShape, DHT_FIGURE_NARROW_BREAKPOINT, shrinkOverlappingNodes } from './overlayLayout.ts'

export interface PrefixRoutingRingLayout extends DhtFigureLayout {
  readonly kind: 'prefix'
  readonly table: PixelRect
  /** The area for the path of a request. If it is also the table's area, the path replaces the table. */
  readonly hopList: PixelRect | undefined
  readonly ring: RingLayout
  /**
   * Maps an ID to its drawn position on the ring. Nodes that would touch are moved apart, and the IDs between them
   * shift accordingly.
   */
  readonly spread: (id: number) => number
  /** The nodes that are drawn only as ticks, because there are too many to give each a shape. */
  readonly crowd: readonly DhtId[]
}

/** The margin around the ring. */
const INSET = 36

/** Lays out the nodes of Pastry or Tapestry on a ring. */
export function layOutPrefixRoutingRing(
  { allIds, ids, featured, rules, frame, focusedNode, request, chosen, focus }: OverlayViewModel,
  area: PixelRect,
): PrefixRoutingRingLayout {
  const { ring: bounds, table, way } = getPrefixRoutingFigureAreas(area)
  const isAboutTable =
    chosen !== undefined || focus.changes.some(({ field }) => field === 'table' || field === 'leaves')
  const size = 2 ** rules.bits
  const isLong = rules.bits > 16
  const radius = Math.max(30, Math.min(bounds.width - (isLong ? 36 : 0), bounds.height) / 2 - INSET)
  const ring = { centre: rectCenter(bounds), radius, size }
  const height = radius >= 135 && allIds.length <= 20 && size <= 1024 ? 30 : 22
  const gap =
    ((createOverlayNodeShape(allIds.at(-1) as DhtId, ring.centre, height).width + 4) / (2 * Math.PI * radius)) * size
  const allNodesFit = gap * allIds.length <= size
  const spread = allNodesFit ? createRingSpreader(allIds, gap, size) : (id: number) => id
  const spotOf = (id: DhtId) => ringPointAtId(ring, spread(id))
  const messageEndpoints = listMessageEndpoints(frame.inFlight)
  // The nodes that are labeled with their ID. On a crowded ring with long IDs, only one node is labeled, because more
  // labels would hide the last hops of a lookup, which are short.
  const named = new Set(allNodesFit ? allIds : isLong ? [request?.origin ?? focusedNode] : featured)
  const marks = shrinkOverlappingNodes(
    Array.from(new Set([...featured, ...(allNodesFit ? allIds : messageEndpoints)]), (id) => ({
      ...createOverlayNodeShape(id, spotOf(id), height),
      isNamed: named.has(id),
    })),
  )
  return {
    kind: 'prefix',
    figure: rectCenteredAt(ring.centre, 2 * radius + INSET),
    table,
    hopList: isAboutTable && way === table ? undefined : way,
    ring,
    spread,
    marks,
    crowd: ids.filter((id) => !marks.has(id)),
    area: rectCenteredAt(ring.centre, 2 * radius),
    pathBetween(from, to, variant) {
      const inward = ({ at }: OverlayNodeShape) => interpolatePoints(at, ring.centre, 0.42 + 0.32 * variant)
      // Between adjacent nodes the curve would be a narrow spike, so widen it into a loop.
      const apart = Math.max(0, (40 / Math.max(1, distance(inward(from), inward(to))) - 1) / 2)
      return trimCurveAtNodeEdges(
        {
          from: from.at,
          control: interpolatePoints(inward(from), inward(to), -apart),
          control2: interpolatePoints(inward(to), inward(from), -apart),
          to: to.at,
        },
        from,
        to,
      )
    },
    nodeAt(point) {
      const nearest = least(ids, (id) => distance(spotOf(id), point))
      return nearest !== undefined && distance(spotOf(nearest), point) <= 22 ? nearest : undefined
    },
  }
}

const ROUNDS = 120

/** Pushes adjacent nodes on a circle apart until they are `gap` apart. Returns the mapping from ID to position. */
export function createRingSpreader(sorted: readonly DhtId[], gap: number, size: number): (id: number) => number {
  const { length } = sorted
  const around = (list: readonly number[], i: number) => (list.at(i % length) as number) + Math.floor(i / length) * size
  let positions = sorted
  for (let turn = 0; turn < ROUNDS; turn++) {
    const old = positions
    const lack = (i: number) => Math.max(0, gap - (around(old, i + 1) - around(old, i)))
    positions = old.map((position, i) => position + 0.45 * (lack(i - 1) - lack(i)))
  }
  return (id) => {
    const i = sorted.findLastIndex((item) => item <= id)
    const part = (id - around(sorted, i)) / (around(sorted, i + 1) - around(sorted, i))
    return around(positions, i) + part * (around(positions, i + 1) - around(positions, i))
  }
}

/**
 * Divides the available space into the ring, the routing table and the query path. If space is short, the table and the
 * path share one box.
 */
function getPrefixRoutingFigureAreas(bounds: PixelRect) {
  const { x, y, width, height } = bounds
  if (width < DHT_FIGURE_NARROW_BREAKPOINT && height > width * 0.7) {
    const under = { x, y: y + height - 136, width, height: 136 }
    return { ring: { ...bounds, height: height - under.height }, table: under, way: under }
  }
  const left = { ...bounds, width: Math.min(440, width * 0.47) }
  const ring = { ...bounds, x: x + left.width + 12, width: width - left.width - 12 }
  if (height < 300) return { ring, table: left, way: left }
  return {
    ring,
    table: { ...left, height: height / 2 - 8 },
    way: { ...left, y: y + height / 2 + 6, height: height / 2 - 6 },
  }
}
