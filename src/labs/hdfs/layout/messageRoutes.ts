import type { Address } from '../../../engine/kernel/role.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { clamp, distance, type Point, pointBeforeEndOfLine, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { BlockTransfer, TransferHop } from '../model/blockTransfers.ts'
import type { DatanodeCardPosition, HdfsLayout } from './hdfsLayout.ts'

/**
 * A path through the corridor, the horizontal gap between the namenode and the racks. `out` leads from the sender to a
 * lane of the corridor, and `into` leads from that lane to the receiver.
 */
export interface CorridorRoute {
  readonly out: readonly Point[]
  readonly into: readonly Point[]
}

/** A hop with its path. Acknowledgments and read requests take the path `back`, which runs beside the data. */
export interface HopShape extends TransferHop {
  readonly transfer: BlockTransfer
  readonly route: CorridorRoute
  readonly back: CorridorRoute
}

export const cornersOfRoute = ({ out, into }: CorridorRoute): Point[] => [...out, ...into]

/** A path in a lower lane starts farther from a card's middle, so that nested paths do not cross. */
const PORT_OFFSETS = [0.28, 0.14, 0.04]

export function routeThroughCorridor(layout: HdfsLayout, from: Address, to: Address, lane: number): CorridorRoute {
  const { cards, lanes, client, namenode } = layout
  // With too few lanes, the further paths run just above the last lane.
  const y = lanes[lane] ?? (lanes.at(-1) as number) - Math.min(2, lane - lanes.length + 1) * 7
  const cardOf = (node: Address) => findByName(cards, node)
  // The jobtracker shares the namenode's card.
  const boxOf = (node: Address) => cardOf(node) ?? (node === MAPREDUCE_CLIENT ? client : namenode)
  /** Returns the point on the lower edge of the client or the namenode that is closest to `x`. */
  const below = (node: Address, x: number): Point => {
    const box = boxOf(node)
    const isUnderBox = x > box.x + 4 && x < box.x + box.width - 10
    const margin = isUnderBox ? 0 : Math.max(12, box.width * (0.16 - 0.05 * lane))
    return { x: clamp(x, box.x + margin, box.x + box.width - margin), y: box.y + box.height }
  }
  const leaveDatanode = (node: Address, other: Address, isSender: boolean): Point[] | undefined => {
    const card = cardOf(node)
    if (card === undefined) return undefined
    const center = rectCenter(card)
    if (card.aisle !== undefined) return [card.x, card.aisle].map((x) => ({ x, y: center.y }))
    const otherX = cardOf(other) ? rectCenter(boxOf(other)).x : below(other, center.x).x
    const side = node === other ? (isSender ? 1 : -1) : otherX > center.x + card.width / 2 ? 1 : -1
    return [{ x: center.x + side * card.width * (PORT_OFFSETS[lane] ?? 0), y: card.y }]
  }
  const [start, end] = [leaveDatanode(from, to, true), leaveDatanode(to, from, false)]
  const toLane = (node: Address, own: Point[] | undefined, other: Point[] | undefined, otherNode: Address) => {
    const points = own ?? [below(node, (other?.at(-1) ?? rectCenter(boxOf(otherNode))).x)]
    return [...points, { x: (points.at(-1) as Point).x, y }]
  }
  return { out: toLane(from, start, end, to), into: toLane(to, end, start, from).reverse() }
}

/** Connects a datanode to the middle of the namenode. All such lines share one lane, so they look like a tree. */
export function routeToNamenode({ namenode, lanes, cards }: HdfsLayout, datanode: Address): CorridorRoute {
  const y = ((lanes[0] as number) + (lanes.at(-1) as number)) / 2
  const card = findByName(cards, datanode) as DatanodeCardPosition
  const center = rectCenter(card)
  const x = card.aisle ?? center.x
  const start = card.aisle === undefined ? [{ x, y: card.y }] : [card.x, x].map((at) => ({ x: at, y: center.y }))
  return {
    out: [...start, { x, y }],
    into: [y, namenode.y + namenode.height].map((at) => ({ x: rectCenter(namenode).x, y: at })),
  }
}

/** Shortens a route, so that its arrowhead stops before the receiver's border. */
function stopBeforeBorder({ out, into }: CorridorRoute): CorridorRoute {
  const [before, end] = into.slice(-2) as [Point, Point]
  return { out, into: into.with(-1, pointBeforeEndOfLine(before, end, Math.min(7, distance(before, end) / 2))) }
}

/** Gives each hop the first lane in which it overlaps no other hop. The paths back take the remaining lanes. */
export function layOutTransferHops(layout: HdfsLayout, transfers: readonly BlockTransfer[]): HopShape[] {
  const taken: { lane: number; left: number; right: number }[] = []
  // In the middle lane, a hop leaves a card close to where the previous hop arrived, so the hops read as one route.
  const isRoomy = transfers.length === 1 && layout.lanes.length === 3 && (layout.cards[0]?.width ?? 0) > 100
  const routeInFreeLane = (from: Address, to: Address): CorridorRoute => {
    // The client's hop stays above the rest of its pipeline, which it would otherwise cross.
    const startsPipeline = from === MAPREDUCE_CLIENT && transfers.length === 1 && transfers[0]?.kind !== 'read'
    const preferredLanes = startsPipeline ? [layout.lanes.length - 1] : isRoomy ? [1, 2, 0] : []
    for (let attempt = 0; ; attempt++) {
      const lane = preferredLanes[attempt] ?? attempt
      const route = routeThroughCorridor(layout, from, to, lane)
      const xs = cornersOfRoute(route).map(({ x }) => x)
      const [left, right] = [Math.min(...xs) - 1, Math.max(...xs) + 1]
      if (taken.some((other) => other.lane === lane && other.left < right && left < other.right)) continue
      taken.push({ lane, left, right })
      return route
    }
  }
  const hops = transfers.flatMap((transfer) =>
    transfer.hops.flatMap((hop) =>
      hop.from === hop.to ? [] : { ...hop, transfer, route: stopBeforeBorder(routeInFreeLane(hop.from, hop.to)) },
    ),
  )
  return hops.map((hop) => ({ ...hop, back: routeInFreeLane(hop.to, hop.from) }))
}
