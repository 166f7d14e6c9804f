import type { Address } from '../../../engine/kernel/role.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { MAPREDUCE_CLIENT } from '../../../protocols/mapreduce/state.ts'
import { type BezierCurve, clamp, interpolatePoints, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { BlockTransfer, TransferHop } from '../model/blockTransfers.ts'
import type { HdfsLayout } from './hdfsLayout.ts'

/** A hop with its path. Acknowledgments and read requests take the same path in reverse. */
export interface HopShape extends TransferHop {
  readonly transfer: BlockTransfer
  readonly route: BezierCurve
}

/** The heights of arcs, as fractions of the corridor's height. Simultaneous arcs take different heights. */
export const ARC_HEIGHTS = [0.52, 0.84, 0.22]

/**
 * Returns a curve through the corridor, the gap between the namenode and the racks. It is an arc between two cards on
 * the same side, and S-shaped otherwise.
 * @param pull shifts the curve toward the middle of the stage, so that a long label fits near an edge.
 */
export function routeThroughCorridor(
  { cards, client, namenode, corridor, size }: HdfsLayout,
  from: Address,
  to: Address,
  arcHeight = ARC_HEIGHTS[0] as number,
  pull = 0,
): BezierCurve {
  const [source, target] = [findByName(cards, from), findByName(cards, to)]
  const isArc = !source === !target
  // The jobtracker shares the namenode's card.
  const boxOf = (node: Address) => findByName(cards, node) ?? (node === MAPREDUCE_CLIENT ? client : namenode)
  const portOf = (node: Address, other: Address, side: number): Point => {
    const [box, { x }] = [boxOf(node), rectCenter(boxOf(other))]
    const center = rectCenter(box).x
    if (box === client) return { x: clamp(x, box.x + 24, box.x + box.width - 24), y: corridor.y }
    if (box === namenode) return { x: box.x + (box.width * x) / size.width, y: corridor.y }
    return { x: center + (isArc ? 0.16 * box.width * (Math.sign(x - center) || side) : 0), y: box.y }
  }
  const [start, end] = [portOf(from, to, 1), portOf(to, from, -1)]
  // A cubic curve rises three quarters of the way to its control points.
  const rise = (corridor.height * arcHeight) / 0.75
  const y = isArc ? (source ? corridor.y + corridor.height - rise : corridor.y + rise) : (start.y + end.y) / 2
  const slant = isArc ? 0.14 * (end.x - start.x) : 0
  const controlAt = (x: number) => ({ x: x + pull * (size.width / 2 - x), y })
  return { from: start, control: controlAt(start.x + slant), control2: controlAt(end.x - slant), to: end }
}

/** Returns the straight line between the client and the namenode, or a parallel line `dy` below it. */
export function routeAcrossGap({ client, namenode }: HdfsLayout, isToNamenode = true, dy = 0): BezierCurve {
  const y = rectCenter(client).y + dy
  const [left, right] = [
    { x: client.x + client.width, y },
    { x: namenode.x, y },
  ]
  const [from, to] = isToNamenode ? [left, right] : [right, left]
  return { from, control: interpolatePoints(from, to, 0.5), to }
}

/** Whether a hop turns back below the client's line to the first datanode. A high arc would merge with that line. */
function turnsBackToClient(layout: HdfsLayout, hop: TransferHop, previous: TransferHop | undefined): boolean {
  if (previous?.from !== MAPREDUCE_CLIENT) return false
  const inbound = routeThroughCorridor(layout, previous.from, previous.to)
  const outbound = routeThroughCorridor(layout, hop.from, hop.to)
  return (inbound.to.x - inbound.from.x) * (outbound.to.x - outbound.from.x) < 0
}

/** @param isLow selects further hops that take the lowest arc. */
export function layOutTransferHops(
  layout: HdfsLayout,
  transfers: readonly BlockTransfer[],
  isLow: (hop: TransferHop) => boolean,
): HopShape[] {
  return transfers.flatMap((transfer, i) =>
    transfer.hops
      .filter(({ from, to }) => from !== to)
      .map((hop, k, hops) => {
        const arcHeight = ARC_HEIGHTS.at(isLow(hop) || turnsBackToClient(layout, hop, hops[k - 1]) ? -1 : i)
        return { ...hop, transfer, route: routeThroughCorridor(layout, hop.from, hop.to, arcHeight) }
      }),
  )
}
