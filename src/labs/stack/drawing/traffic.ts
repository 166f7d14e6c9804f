import type { Address } from '../../../engine/kernel/role.ts'
import type { PartEnvelope } from '../../../engine/parts/part.ts'
import { isRoutineStep, type MessageRecord } from '../../../engine/record/step.ts'
import { stackProtocol } from '../../../protocols/stack/protocol.ts'
import { MESSAGE_CAPSULE_SIZE } from '../../../scene/capsules.ts'
import { fitText } from '../../../scene/fitText.ts'
import { distance, type Point } from '../../../scene/geometry.ts'
import { byMessageImportance, visibleMessages } from '../../../scene/messages.ts'
import type { RoundedPolyline } from '../../../scene/way.ts'
import type { DrawnMessage } from '../../../ui/MessageLayer.tsx'
import type { Picture } from '../picture/picture.ts'
import { layerOf, MASTERS, machineOf } from '../picture/places.ts'
import { ALLEY, cellOf, middleOf, type Plan, type Row } from './plan.ts'

/** Scales capsules to the font size of the figure, so that they fit between two rows. */
export const CAPSULE_ZOOM = 13 / 15
const MOST_WORDED = 3
/** The distance that a capsule may extend beyond the columns toward the masters. */
const OVERHANG = 38

/**
 * Returns the path from a node to a horizontal message line. At a cell, the path is offset from the center by
 * `offsetX`, so that outgoing and incoming messages use separate lines.
 */
function driveway({ config }: Picture, plan: Plan, node: Address, row: Row, street: number, aside: number): Point[] {
  const machine = machineOf(node, config)
  const seat = row.nodeBoxes.find((one) => one.node === node)
  const box = machine ? cellOf(plan, row.layer, machine) : plan.masterPlacement === 'above' && seat
  if (box) {
    const x = middleOf(box) + aside
    return [
      { x, y: street < box.y ? box.y + 2 : box.y + box.height - 2 },
      { x, y: street },
    ]
  }
  const isMaster = node === MASTERS[row.layer]
  const edge = isMaster ? plan.left : plan.right
  if (seat === undefined)
    return [
      { x: edge, y: row.street },
      { x: edge, y: street },
    ]
  const [x, y] = [edge + (isMaster ? -ALLEY / 2 : 4), seat.y + seat.height / 2]
  return [
    { x: isMaster ? seat.x + seat.width : seat.x, y },
    { x, y },
    { x, y: street },
  ]
}

/** Returns the paths at both ends of a message. The message travels along the line below the upper of its two rows. */
function drivewaysOf(picture: Picture, plan: Plan, { from, to, message }: MessageRecord): [Point[], Point[]] {
  const [a, b] = [plan.rows[layerOf(from, message)], plan.rows[layerOf(to, message)]]
  const street = Math.min(a.street, b.street)
  return [driveway(picture, plan, from, a, street, -10), driveway(picture, plan, to, b, street, 10).reverse()]
}

interface Parked extends Point {
  readonly width: number
}

/**
 * Finds the free position nearest to the middle of a message's path that keeps the arrowhead visible. Only the first
 * capsule may lie beyond the ends of its path.
 */
function parkingFor(
  width: number,
  start: Point,
  end: Point,
  { left, right }: Plan,
  parked: readonly Parked[],
): Parked | undefined {
  const middle = (start.x + end.x) / 2
  const reach = parked.length === 0 ? right : Math.abs(end.x - middle)
  const obstacles = [...parked, { ...end, width: 10 }].filter(({ y }) => y === start.y)
  const [x] = Array.from(
    { length: (right - left + OVERHANG - width) / 4 },
    (_, i) => left - OVERHANG + width / 2 + 4 * i,
  )
    .filter(
      (at) =>
        Math.abs(at - middle) <= reach && obstacles.every((one) => Math.abs(one.x - at) > (one.width + width) / 2 + 6),
    )
    .sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))
  return x === undefined ? undefined : { x, y: start.y, width }
}

const lengthOf = (corners: readonly Point[]) =>
  corners.reduce((sum, at, i) => sum + distance(corners[i - 1] ?? at, at), 0)

/** Lays out the messages in flight, with the most important message last. */
export function trafficOf(picture: Picture, plan: Plan, hasBeats: boolean): DrawnMessage<RoundedPolyline>[] {
  const { frame } = picture
  const parked: Parked[] = []
  return visibleMessages(frame)
    .sort((a, b) => byMessageImportance(a.look, b.look))
    .flatMap(({ record, look }) => {
      const arrival = frame.recording.step(record.endStep)
      const isQuiet = look.tone === 'waiting' && (arrival === undefined || isRoutineStep(arrival))
      if (isQuiet && !hasBeats) return []
      const label = fitText(stackProtocol.label(record.message as PartEnvelope), 190, 15)
      const width = (label.length * MESSAGE_CAPSULE_SIZE.character + MESSAGE_CAPSULE_SIZE.padding) * CAPSULE_ZOOM
      const [out, into] = drivewaysOf(picture, plan, record)
      const [start, end] = [out.at(-1), into[0]] as [Point, Point]
      const hasWords = plan.masterPlacement === 'beside' && !isQuiet && parked.length < MOST_WORDED
      const place = hasWords ? parkingFor(width + (look.tone === 'lost' ? 16 : 0), start, end, plan, parked) : undefined
      if (place) parked.push(place)
      const behind = [...out, place ?? { x: start.x + 0.7 * (end.x - start.x), y: start.y }]
      const corners = [...behind, ...into].filter((at, i, all) => i === 0 || distance(all[i - 1] as Point, at) > 0.01)
      return corners.length < 2
        ? []
        : {
            ...look,
            id: record.id,
            label,
            width,
            small: !place,
            curve: { corners },
            rest: lengthOf(behind) / lengthOf(corners),
          }
    })
    .reverse()
}
