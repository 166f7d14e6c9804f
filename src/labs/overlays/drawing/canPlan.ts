import type { Frame } from '../../../engine/record/frame.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { CanState } from '../../../protocols/overlays/can/state.ts'
import type { CanZone } from '../../../protocols/overlays/can/zones.ts'
import { anyZonesTouch, getCanPoint, zoneFromCode } from '../../../protocols/overlays/can/zones.ts'
import type { OverlayPeer } from '../../../protocols/overlays/peer.ts'
import type { BezierCurve, PixelRect, Point } from '../../../scene/geometry.ts'
import { distance } from '../../../scene/geometry.ts'
import type { TravelPath, WrappedCurve } from '../../../scene/way.ts'
import { pointOnTravelPath } from '../../../scene/way.ts'
import type { Picture } from '../picture/picture.ts'
import type { KeySpot } from './canKeys.ts'
import { keySpots } from './canKeys.ts'
import { bowed, trimmed } from './curves.ts'
import type { PeerMark, Plan } from './plan.ts'
import { isInBox, keptApart, LINE, NARROW, peerMark } from './plan.ts'
import { centreOf, roundTorus, zoneBox } from './torus.ts'

export interface Tile {
  readonly id: DhtId
  readonly zone: CanZone
  readonly box: PixelRect
  readonly isDead: boolean
}

export interface CanPlan extends Plan {
  readonly square: PixelRect
  readonly spots: readonly KeySpot[]
  /** The third and fourth coordinates of the 2-D slice that is drawn. */
  readonly slice: readonly number[]
  /**
   * The zones in the slice. Zones of crashed nodes come first, so that the zones of their new owners are drawn on top.
   */
  readonly tiles: readonly Tile[]
  /**
   * The position of the nodes that are drawn beside the square because they have no zone in it. Undefined if there are
   * none.
   */
  readonly aside: Point | undefined
}

const BOWS = [0, 36, -36, 50, -50] as const
const STRIP_BOWS = [26, 36, 46, -36] as const
const SAMPLES = 24

export const zonesOf = (state: OverlayPeer | undefined): readonly CanZone[] =>
  (state as CanState | undefined)?.zones ?? []

export const isInSlice = ({ low, high }: CanZone, slice: readonly number[]): boolean =>
  slice.every((at, i) => at >= (low[i + 2] as number) && at < (high[i + 2] as number))

/** @param margin The area beside the square, for nodes that have no zone in it. */
export function canPlan(picture: Picture, square: PixelRect, margin: PixelRect): CanPlan {
  const { frame, ids, allIds, featured, request, rules } = picture
  const slice = sliceOf(picture)
  const tiles = ids
    .flatMap((id) =>
      zonesOf(frame.state(id))
        .filter((zone) => isInSlice(zone, slice))
        .map((zone) => ({ id, zone, box: zoneBox(square, zone), isDead: frame.status(id) !== 'up' })),
    )
    .sort((a, b) => Number(b.isDead) - Number(a.isDead))
  const height = allIds.length > 40 || square.width < 300 ? 22 : square.width < 400 ? 28 : 32
  const important = new Set(request ? [...featured, request.origin] : featured)
  const talking = new Set(frame.inFlight.flatMap(({ from, to }) => [from, to] as DhtId[]))
  const seats = new Set<string>()
  const outside: DhtId[] = []
  const marks = [...new Set([...important, ...ids])].flatMap((id) => {
    const seat = seatOf(frame, id, slice)
    if (seat === undefined || seats.has(seat.code)) {
      if (important.has(id) || slice.length === 0) outside.push(id)
      return []
    }
    seats.add(seat.code)
    const box = zoneBox(square, seat)
    const mark = peerMark(id, centreOf(box), Math.max(22, Math.min(height, box.width - 4)))
    // A label much larger than its zone would hide the lookup path.
    const slack = important.has(id) ? 2 : 1
    const isNamed = mark.width <= slack * box.width && mark.height <= slack * box.height
    return isNamed || important.has(id) || talking.has(id) ? { ...mark, isNamed } : []
  })
  const beside = linedUp(outside, margin)
  return {
    square,
    slice,
    tiles,
    spots: keySpots(picture, square, tiles),
    aside: beside.length > 0 ? margin : undefined,
    marks: keptApart([...beside, ...marks]),
    // If the stage has space to the right of the square, a message that crosses the right edge may be placed on that
    // edge.
    area: { ...square, x: square.x - 4, width: square.width + (margin.x > square.x + square.width ? 48 : 8) },
    pathBetween(from, to, bend) {
      // A reply goes directly to the requester's network address, so it does not wrap around the coordinate space.
      const abut =
        anyZonesTouch(zonesOf(frame.state(from.id)), zonesOf(frame.state(to.id))) ||
        request?.hops.some(({ id, forwarded }) => id === from.id && forwarded?.to === to.id)
      const wraps = abut && isInBox(square, from.at) && isInBox(square, to.at)
      const ways = (rules.dimensions === 1 ? STRIP_BOWS : BOWS).map((bow) => {
        const curveTo = (end: Point) => trimmed(bowed(from.at, end, bow), from, to)
        return wraps ? roundTorus(square, from.at, to.at, curveTo) : curveTo(to.at)
      })
      const others = marks.filter(({ id, isNamed }) => isNamed && id !== from.id && id !== to.id)
      const clear = ways.filter((way) => !crosses(way, others))
      return [...clear, ...ways][bend] as BezierCurve | WrappedCurve
    },
    nodeAt: (point) => tiles.findLast(({ box }) => isInBox(box, point))?.id,
  }
}

function crosses(way: TravelPath, marks: readonly PeerMark[]): boolean {
  return Array.from({ length: SAMPLES }, (_, i) => pointOnTravelPath(way, i / SAMPLES)).some((point) =>
    marks.some(({ at, height }) => distance(at, point) < height / 2 + 2),
  )
}

/**
 * Chooses the slice to draw. It passes through the focused node's zone, and through the target point on each axis where
 * the zone includes that point.
 */
function sliceOf({ after, focusedNode, request, rules }: Picture): number[] {
  const [zone = zoneFromCode('', rules.dimensions)] = zonesOf(after)
  return getCanPoint(request?.task.key ?? focusedNode, rules)
    .map((at, axis) => {
      const [low, high] = [zone.low[axis] as number, zone.high[axis] as number]
      return at >= low && at < high ? at : low + (3 / 8) * (high - low)
    })
    .slice(2)
}

/**
 * Returns the part of a node's zone that the node owns throughout the run. The node is drawn there, so a split or a
 * takeover does not move it.
 */
function seatOf(frame: Frame<OverlayPeer>, id: DhtId, slice: readonly number[]): CanZone | undefined {
  const at = (cursor: number) => zonesOf(frame.recording.stateAt(id, cursor))
  const now = at(frame.cursor)
  const ever = [...at(0), ...(frame.revealsFuture ? at(Number.POSITIVE_INFINITY) : []), ...now].filter(
    (zone) => isInSlice(zone, slice) && (now.length === 0 || now.some(({ code }) => zone.code.startsWith(code))),
  )
  return ever.reduce(
    (seat: CanZone | undefined, zone) => (zone.code.startsWith(seat?.code ?? '') ? zone : seat),
    undefined,
  )
}

/** Lines up as many nodes as fit below the margin's heading, along the margin's longer side. */
function linedUp(ids: readonly DhtId[], margin: PixelRect): PeerMark[] {
  const { width } = peerMark(Math.max(0, ...ids), margin, 24)
  const step = margin.height < 80 ? { x: width + 16, y: 0 } : { x: 0, y: 52 }
  return ids
    .map((id, i) => peerMark(id, { x: margin.x + width / 2 + i * step.x, y: margin.y + LINE + 16 + i * step.y }, 24))
    .filter(({ at }) => isInBox(margin, { x: at.x + width / 2, y: at.y + 12 }))
}

/**
 * The width of the border around the square. The border shows the zones at the opposite edge, because the space wraps
 * around.
 */
export const RIM = 21

/** Divides the available space into the square, the distance panel and the margin. */
export function canRooms(
  room: PixelRect,
  dimensions: number,
): { square: PixelRect; panel: PixelRect | undefined; margin: PixelRect } {
  const { x, y, width, height } = room
  const around = RIM + 22
  const top = y + RIM + (dimensions > 2 ? LINE + 4 : 2)
  const bottom = y + height
  if (dimensions === 1 || (width < NARROW && height > width * 0.7)) {
    const side = Math.max(60, Math.min(width - around - RIM, bottom - top - around - 48))
    const square =
      dimensions === 1
        ? { x: x + RIM, y: top, width: width - 2 * RIM, height: Math.min(130, side) }
        : { x: x + (width - side + around - RIM) / 2, y: top, width: side, height: side }
    const under = top + square.height + around
    const panel =
      bottom - under > 130 ? { x, y: under, width: Math.min(260, width / 2), height: bottom - under } : undefined
    const left = panel ? panel.width + 24 : 0
    return { square, panel, margin: { x: x + left, y: under, width: width - left, height: 48 } }
  }
  const left = width < NARROW ? 0 : Math.min(210, Math.max(150, width * 0.23))
  const side = Math.max(60, Math.min(bottom - top - around, width - left - around - RIM - 112))
  const square = {
    x: Math.max(x + left + around, x + (width - side) / 2 - (left ? 0 : 40)),
    y: top,
    width: side,
    height: side,
  }
  const right = square.x + side + RIM + (width > 800 ? 28 : 8)
  return {
    square,
    panel: left > 0 ? { x, y: top, width: left - 12, height: bottom - top } : undefined,
    margin: { x: right, y: top, width: x + width - right, height: bottom - top },
  }
}
