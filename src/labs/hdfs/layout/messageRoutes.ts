import type { Address } from '../../../engine/kernel/role.ts'
import { MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { clamp, type Point } from '../../../scene/graphics/geometry.ts'
import type { DatanodeShape } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'

/**
 * The two ends of a message's path. Every message passes through the corridor, the horizontal gap between the namenode
 * and the racks. `from` leads from the sender to the corridor, and `to` from the corridor to the receiver.
 */
export interface HdfsMessageWaypoints {
  readonly from: readonly Point[]
  readonly to: readonly Point[]
}

/** A range of x coordinates. */
type Span = readonly [left: number, right: number]

/** Incoming and outgoing paths are offset from each other, so that they do not overlap. */
const DIRECTION_OFFSET_PX = 5
/**
 * Two vertical paths that are closer than this count as using the same gap between cards. Different gaps are always
 * farther apart.
 */
const SAME_GAP_TOLERANCE_PX = 12
/** A message may take a path this much longer, if that avoids a gap between cards that another message already uses. */
const MAX_DETOUR_PX = 100

/**
 * Returns how a message gets from its sender to the corridor between the namenode and the racks, and from there to its
 * receiver.
 *
 * @param busy the x coordinates of the gaps that other messages already use. This function adds the gaps of this
 * message.
 */
export function findHdfsMessageWaypoints(
  { block, ...ends }: { from: Address; to: Address; block: string | undefined },
  layout: HdfsLayout,
  datanodes: readonly DatanodeShape[],
  busy: number[],
): HdfsMessageWaypoints {
  // The jobtracker shares the namenode's box.
  const boxOf = (address: Address) => (address === MAPREDUCE_MASTER ? NAMENODE : address)
  const [from, to] = [boxOf(ends.from), boxOf(ends.to)]
  const datanodeAt = (address: Address) => datanodes.find(({ name }) => name === address)
  const { namenode, client, zoom } = layout
  const edge = 28 * zoom
  const over: Span = [namenode.x + edge, namenode.x + namenode.width - edge]
  const spanOf = (address: Address): Span => {
    if (address === NAMENODE) return over
    const { x, width } = datanodeAt(address) ?? client
    return [x + width / 2, x + width / 2]
  }
  const portOf = (address: Address, isReceiver: boolean): readonly Point[] => {
    const datanode = datanodeAt(address)
    if (datanode !== undefined) {
      return datanodePort(datanode, isReceiver, block, spanOf(isReceiver ? from : to), zoom, busy)
    }
    if (client.y < namenode.y) {
      // The client is above the namenode, so the path goes around the namenode to reach the corridor.
      const middle = client.y + client.height / 2
      const [edge, corner] = [
        { x: client.x, y: middle },
        { x: client.x - 6, y: middle },
      ]
      return isReceiver ? [corner, edge] : [edge, corner]
    }
    return [{ x: client.x + client.width * (isReceiver ? 0.4 : 0.6), y: client.y + client.height }]
  }
  // Returns the point on the namenode's bottom edge that is closest to `x`. The namenode is wide, so a message can
  // usually leave or enter it vertically.
  const above = (x: number): readonly Point[] => [{ x: clamp(x, ...over), y: namenode.y + namenode.height }]
  const start = from === NAMENODE ? undefined : portOf(from, false)
  const end = to === NAMENODE ? undefined : portOf(to, true)
  return {
    from: start ?? above(end?.[0]?.x ?? namenode.x + namenode.width * 0.2),
    to: end ?? above(start?.at(-1)?.x ?? namenode.x + namenode.width * 0.5),
  }
}

/**
 * Returns the points at which a message's path enters or leaves a datanode's card. A card in the top row is connected
 * at its top, directly at the message's block if that is drawn. A lower card is connected at the side that is nearer to
 * the message's other end.
 */
function datanodePort(
  { x, y, width, height, isOnTop, left, right, blockShapes }: DatanodeShape,
  isReceiver: boolean,
  block: string | undefined,
  other: Span,
  zoom: number,
  busy: number[],
): readonly Point[] {
  if (isOnTop) {
    const sheet = blockShapes.find(({ id, label }) => id === block && label !== undefined)
    return [sheet ? { x: sheet.x + sheet.width / 2, y: sheet.y } : { x: x + width * (isReceiver ? 0.4 : 0.6), y }]
  }
  const isBusy = (side: number) => busy.some((taken) => Math.abs(taken - side) < SAME_GAP_TOLERANCE_PX * zoom)
  const far = (side: number) => Math.abs(side - clamp(side, ...other)) + (isBusy(side) ? MAX_DETOUR_PX * zoom : 0)
  const isLeft = far(left) === far(right) ? !isReceiver : far(left) < far(right)
  const side = isLeft ? left : right
  busy.push(side)
  const beside = side + (isReceiver ? -DIRECTION_OFFSET_PX : DIRECTION_OFFSET_PX) * zoom
  const corner = { x: beside, y: y + height / 2 }
  const edge = { x: isLeft ? x : x + width, y: y + height / 2 }
  return isReceiver ? [corner, edge] : [edge, corner]
}
