import type { Address } from '../../../../engine/kernel/role.ts'
import { MASTER, NAMENODE } from '../../../../protocols/mapreduce/state.ts'
import type { Point } from '../../../../scene/geometry.ts'
import type { DatanodeMark } from './disks.ts'
import type { HdfsLayout } from './layout.ts'

/** The corners of a way outside the corridor: from the sender to it, and from there to the receiver. */
export interface Ends {
  readonly from: readonly Point[]
  readonly to: readonly Point[]
}

/** Part of the corridor, from left to right. */
type Span = readonly [left: number, right: number]

/** What comes and what goes stand a little apart. */
const APART = 5
/** Racks are further apart than this. */
const BESIDE = 12
/** So much further a message goes to have a way for itself. */
const DETOUR = 100

/**
 * How a message leaves its sender for the corridor between namenode and racks, and how it reaches its receiver.
 *
 * @param busy where ways between the racks are taken already; those of this message are added.
 */
export function endsOf(
  { block, ...ends }: { from: Address; to: Address; block: string | undefined },
  layout: HdfsLayout,
  datanodes: readonly DatanodeMark[],
  busy: number[],
): Ends {
  // The jobtracker shares the namenode's box.
  const boxOf = (address: Address) => (address === MASTER ? NAMENODE : address)
  const [from, to] = [boxOf(ends.from), boxOf(ends.to)]
  const markOf = (address: Address) => datanodes.find(({ name }) => name === address)
  const { namenode, client, zoom } = layout
  const edge = 28 * zoom
  const over: Span = [namenode.x + edge, namenode.x + namenode.width - edge]
  const spanOf = (address: Address): Span => {
    if (address === NAMENODE) return over
    const { x, width } = markOf(address) ?? client
    return [x + width / 2, x + width / 2]
  }
  const portOf = (address: Address, isReceiver: boolean): readonly Point[] => {
    const datanode = markOf(address)
    if (datanode !== undefined) {
      return datanodePort(datanode, isReceiver, block, spanOf(isReceiver ? from : to), zoom, busy)
    }
    if (client.y < namenode.y) {
      // Past the namenode, under which the corridor is.
      const middle = client.y + client.height / 2
      const [edge, corner] = [
        { x: client.x, y: middle },
        { x: client.x - 6, y: middle },
      ]
      return isReceiver ? [corner, edge] : [edge, corner]
    }
    return [{ x: client.x + client.width * (isReceiver ? 0.4 : 0.6), y: client.y + client.height }]
  }
  // The namenode is nearly as wide as the corridor: its end is over the other one.
  const above = (x: number): readonly Point[] => [{ x: within(x, over), y: namenode.y + namenode.height }]
  const start = from === NAMENODE ? undefined : portOf(from, false)
  const end = to === NAMENODE ? undefined : portOf(to, true)
  return {
    from: start ?? above(end?.[0]?.x ?? namenode.x + namenode.width * 0.2),
    to: end ?? above(start?.at(-1)?.x ?? namenode.x + namenode.width * 0.5),
  }
}

/**
 * On top of its card, over the block if that is there. Who stands under another one is reached from the side that is
 * nearer to the other end.
 */
function datanodePort(
  { x, y, width, height, isOnTop, left, right, sheets }: DatanodeMark,
  isReceiver: boolean,
  block: string | undefined,
  other: Span,
  zoom: number,
  busy: number[],
): readonly Point[] {
  if (isOnTop) {
    const sheet = sheets.find(({ id, label }) => id === block && label !== undefined)
    return [sheet ? { x: sheet.x + sheet.width / 2, y: sheet.y } : { x: x + width * (isReceiver ? 0.4 : 0.6), y }]
  }
  const isBusy = (side: number) => busy.some((taken) => Math.abs(taken - side) < BESIDE * zoom)
  const far = (side: number) => Math.abs(side - within(side, other)) + (isBusy(side) ? DETOUR * zoom : 0)
  const isLeft = far(left) === far(right) ? !isReceiver : far(left) < far(right)
  const side = isLeft ? left : right
  busy.push(side)
  const beside = side + (isReceiver ? -APART : APART) * zoom
  const corner = { x: beside, y: y + height / 2 }
  const edge = { x: isLeft ? x : x + width, y: y + height / 2 }
  return isReceiver ? [corner, edge] : [edge, corner]
}

function within(x: number, [left, right]: Span): number {
  return Math.min(right, Math.max(left, x))
}
