import type { Address } from '../../../engine/kernel/role.ts'
import { formatTiersMessage, type TiersMessage } from '../../../protocols/tiers/messages.ts'
import { MESSAGE_CAPSULE_SIZE, placeCapsules } from '../../../scene/capsules.ts'
import type { Point } from '../../../scene/geometry.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/messages.ts'
import { pointOnTravelPath, type RoundedPolyline } from '../../../scene/way.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import type { Picture } from '../picture/picture.ts'
import type { Plan, Seat } from './plan.ts'

/** With more messages than this, the least important are omitted. The reply time bars still show them. */
const MOST = 24

/** Returns the path of a message. A reply follows its request's path in reverse. */
export function wayBetween(plan: Plan, from: Address, to: Address): RoundedPolyline {
  const [a, b] = [plan.nodeBoxes.get(from) as Seat, plan.nodeBoxes.get(to) as Seat]
  return {
    corners: (a.depth - b.depth || a.x - b.x) < 0 ? inwards(plan, a, b) : inwards(plan, b, a).reverse(),
  }
}

function inwards({ x, pitch, border }: Plan, a: Seat, b: Seat): Point[] {
  const start = { x: a.x + a.width / 2 + 1, y: a.y }
  const end = { x: b.x - b.width / 2 - 2, y: b.y }
  const top = b.y - b.height / 2 - 2
  // The path runs between two rows, to avoid the other replicas and their labels.
  const aisle = (copy: Seat) => copy.y + Math.min(pitch / 2, 20)
  if (b.depth === 3) {
    if (end.x < x.shards + 10) return [start, { x: x.shards - 20, y: b.y }, end]
    return [
      start,
      { x: x.shards - 20, y: aisle(b) },
      { x: end.x - 7, y: aisle(b) },
      { x: end.x + 3, y: b.y + b.height / 4 },
    ]
  }
  if (a.depth === 3)
    return [
      { x: start.x - 2, y: a.y + a.height / 4 },
      { x: start.x + 7, y: aisle(a) },
      { x: x.shaft, y: aisle(a) },
      { x: x.shaft, y: top },
    ]
  if (a.depth === 2)
    return [
      start,
      { x: start.x + 12, y: a.y + 24 },
      { x: start.x + 12, y: border - 4 },
      { x: b.x, y: border + 5 },
      { x: b.x, y: top },
    ]
  if (a.depth < 4 || b.x - a.x < x.shaft * 0.6) return [start, end]
  const foot = a.y + a.height / 2 + 1
  return [
    { x: a.x, y: foot },
    { x: a.x, y: foot + 13 },
    { x: b.x, y: foot + 13 },
    { x: b.x, y: foot },
  ]
}

/**
 * Lays out the messages in flight. The most important message comes last, and only that message gets a label.
 * `toScreen` converts a point to screen pixels.
 */
export function capsuleMarks(
  { frame }: Picture,
  plan: Plan,
  place: (point: Point) => Point,
  zoom: number,
): DrawnMessage<RoundedPolyline>[] {
  const nodes = [...plan.nodeBoxes.values()].flatMap(({ x, y, width, height }) => {
    const radius = Math.min(width, height) / 2
    return [-1, 1].map((side) => ({ at: { x: x + side * (width / 2 - radius), y }, radius }))
  })
  let covers: (point: Point) => boolean = () => false
  return visibleMessages(frame)
    .sort((a, b) => byMessageImportance(a.look, b.look))
    .slice(0, MOST)
    .map(({ record, look }, i) => {
      const words = formatTiersMessage(record.message as TiersMessage)
      const width = words.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding
      const way = wayBetween(plan, record.from, record.to)
      const [found] =
        i > 0
          ? []
          : placeCapsules([{ width, curveAt: () => way }], {
              height: MESSAGE_CAPSULE_SIZE.height,
              nodes,
              neverCovers: true,
            })
      const rest = found?.rest ?? [0.5, 0.25, 0.75, 0.1].find((t) => !covers(pointOnTravelPath(way, t))) ?? 0.9
      if (found?.small === false) {
        const at = pointOnTravelPath(way, rest)
        covers = ({ x, y }) =>
          Math.abs(x - at.x) < width / 2 + 7 && Math.abs(y - at.y) < MESSAGE_CAPSULE_SIZE.height / 2 + 7
      }
      return {
        ...look,
        id: record.id,
        label: words,
        width: width * zoom,
        rest,
        small: found?.small ?? true,
        curve: { corners: way.corners.map(place) },
      }
    })
    .reverse()
}
