import type { Address } from '../../../engine/kernel/role.ts'
import type { MessageRecord } from '../../../engine/record/step.ts'
import { MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { clamp, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import { blockIdOfMessage } from '../model/currentBlock.ts'
import type { DatanodeShape } from './diskBlocks.ts'
import type { HdfsLayout } from './hdfsLayout.ts'

/**
 * The two ends of a message's path. Every message passes through the corridor, the horizontal gap between the namenode
 * and the racks. `from` leads from the sender to the corridor, and `to` from the corridor to the receiver.
 */
interface HdfsMessageWaypoints {
  readonly from: readonly Point[]
  readonly to: readonly Point[]
}

/** A range of x coordinates. */
type Span = readonly [left: number, right: number]

/**
 * In a gap between cards, incoming paths shift left and outgoing paths shift right by this much, so that they do not
 * overlap.
 */
const DIRECTION_OFFSET_PX = 5
/**
 * Two vertical paths that are closer than this run through the same gap between cards. Paths in different gaps are
 * always farther apart than this.
 */
const SAME_GAP_TOLERANCE_PX = 12
/** A message may take a path this much longer, if that avoids a gap between cards that another message already uses. */
const MAX_DETOUR_PX = 100

/**
 * Returns how a message gets from its sender to the corridor between the namenode and the racks, and from there to its
 * receiver.
 * @param usedGaps the x coordinates of the vertical gaps between cards that other messages already use. This function
 *   appends the gaps that this message uses.
 */
export function findHdfsMessageWaypoints(
  record: MessageRecord,
  layout: HdfsLayout,
  datanodes: readonly DatanodeShape[],
  usedGaps: number[],
): HdfsMessageWaypoints {
  // The jobtracker shares the namenode's box.
  const boxOf = (address: Address) => (address === MAPREDUCE_MASTER ? NAMENODE : address)
  const [from, to] = [boxOf(record.from), boxOf(record.to)]
  const block = blockIdOfMessage(record.message)
  const datanodeAt = (address: Address) => datanodes.find(({ name }) => name === address)
  const { namenode, client, zoom } = layout
  const edge = 28 * zoom
  const over: Span = [namenode.x + edge, namenode.x + namenode.width - edge]
  const spanOf = (address: Address): Span => {
    if (address === NAMENODE) return over
    const { x } = rectCenter(datanodeAt(address) ?? client)
    return [x, x]
  }
  // Returns the points from the edge of a node's card toward the corridor. For a card in a lower row of a rack, the
  // path starts at the card's left or right edge, whichever is nearer to the other end of the message.
  const exitOf = (address: Address, isReceiver: boolean): Point[] => {
    const datanode = datanodeAt(address)
    const card = datanode ?? client
    const x = card.x + card.width * (isReceiver ? 0.4 : 0.6)
    const { y } = rectCenter(card)
    if (datanode === undefined) {
      // If the client is above the namenode, the path goes around the namenode.
      return client.y < namenode.y
        ? [
            { x: client.x, y },
            { x: client.x - 6, y },
          ]
        : [{ x, y: client.y + client.height }]
    }
    const { isOnTop, left, right, blockShapes } = datanode
    if (isOnTop) {
      const icon = blockShapes.find(({ id, label }) => id === block && label !== undefined)
      return [icon ? { x: rectCenter(icon).x, y: icon.y } : { x, y: card.y }]
    }
    const otherEnd = spanOf(isReceiver ? from : to)
    const isUsed = (gap: number) => usedGaps.some((used) => Math.abs(used - gap) < SAME_GAP_TOLERANCE_PX * zoom)
    const cost = (gap: number) => Math.abs(gap - clamp(gap, ...otherEnd)) + (isUsed(gap) ? MAX_DETOUR_PX * zoom : 0)
    const isLeft = cost(left) === cost(right) ? !isReceiver : cost(left) < cost(right)
    const gap = isLeft ? left : right
    usedGaps.push(gap)
    return [
      { x: isLeft ? card.x : card.x + card.width, y },
      { x: gap + (isReceiver ? -1 : 1) * DIRECTION_OFFSET_PX * zoom, y },
    ]
  }
  // Returns the point on the namenode's bottom edge that is closest to `x`. The namenode is wide, so a message can
  // usually leave or enter it vertically.
  const above = (x: number): readonly Point[] => [{ x: clamp(x, ...over), y: namenode.y + namenode.height }]
  const start = from === NAMENODE ? undefined : exitOf(from, false)
  const end = to === NAMENODE ? undefined : exitOf(to, true).reverse()
  return {
    from: start ?? above(end?.[0]?.x ?? namenode.x + namenode.width * 0.2),
    to: end ?? above(start?.at(-1)?.x ?? namenode.x + namenode.width * 0.5),
  }
}
