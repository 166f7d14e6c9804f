import { range, sort } from 'd3-array'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { CanNodeState } from '../../../protocols/overlays/can/state.ts'
import type { CanZone } from '../../../protocols/overlays/can/zones.ts'
import { anyZonesTouch, idToTorusPoint, zoneFromBinaryCode } from '../../../protocols/overlays/can/zones.ts'
import type { OverlayNodeState } from '../../../protocols/overlays/peer.ts'
import {
  type BezierCurve,
  clamp,
  distance,
  type PixelRect,
  type Point,
  rectCenter,
  rectContains,
} from '../../../scene/graphics/geometry.ts'
import { type MessageTravelPath, pointOnTravelPath, type WraparoundCurve } from '../../../scene/graphics/travelPath.ts'
import { listMessageEndpoints } from '../../dht/ring/requestRoute.ts'
import type { OverlayViewModel } from '../model/overlayViewModel.ts'
import type { OverlayFrame } from '../typedRun.ts'
import type { CanKeyPosition } from './canKeys.ts'
import { layOutCanKeys } from './canKeys.ts'
import { createBentCurveBetween, trimCurveAtNodeEdges } from './curves.ts'
import type { DhtFigureLayout, OverlayNodeShape } from './overlayLayout.ts'
import {
  createOverlayNodeShape,
  DHT_FIGURE_LINE_HEIGHT,
  DHT_FIGURE_NARROW_BREAKPOINT,
  shrinkOverlappingNodes,
} from './overlayLayout.ts'
import { canZoneToPixelRect, shortestCurveOnTorus } from './torus.ts'

export interface CanZoneRectangle {
  readonly id: DhtId
  readonly zone: CanZone
  readonly box: PixelRect
  readonly isDead: boolean
}

export interface CanLayout extends DhtFigureLayout {
  readonly kind: 'can'
  readonly square: PixelRect
  readonly panel: PixelRect | undefined
  /** The area beside the square, for a note and for nodes that have no zone in the square. */
  readonly margin: PixelRect
  readonly spots: readonly CanKeyPosition[]
  /** The third and fourth coordinates of the 2-D slice that is drawn. */
  readonly slice: readonly number[]
  /**
   * The zones in the slice. Zones of crashed nodes come first, so that the zones of their new owners are drawn on top.
   */
  readonly tiles: readonly CanZoneRectangle[]
  /** Whether some nodes are drawn beside the square, because they have no zone in it. */
  readonly hasNodesAside: boolean
}

const CURVE_OFFSETS = [0, 36, -36, 50, -50] as const
const STRIP_CURVE_OFFSETS = [26, 36, 46, -36] as const
const SAMPLES = 24

export const getCanZones = (state: OverlayNodeState | undefined): readonly CanZone[] =>
  (state as CanNodeState | undefined)?.zones ?? []

export const isZoneInDrawnPlane = ({ low, high }: CanZone, slice: readonly number[]): boolean =>
  slice.every((at, i) => at >= (low[i + 2] as number) && at < (high[i + 2] as number))

/** Lays out CAN's zones, nodes and keys. */
export function layOutCanFigure(picture: OverlayViewModel, bounds: PixelRect): CanLayout {
  const { frame, ids, allIds, featured, request, rules } = picture
  const { square, panel, margin } = getCanFigureAreas(bounds, rules.dimensions)
  const slice = chooseSlice(picture)
  const tiles = sort(
    ids.flatMap((id) =>
      getCanZones(frame.state(id))
        .filter((zone) => isZoneInDrawnPlane(zone, slice))
        .map((zone) => ({ id, zone, box: canZoneToPixelRect(square, zone), isDead: !isNodeUp(frame, id) })),
    ),
    ({ isDead }) => !isDead,
  )
  const height = allIds.length > 40 || square.width < 300 ? 22 : square.width < 400 ? 28 : 32
  const important = new Set(request ? [...featured, request.origin] : featured)
  const messageEndpoints = new Set(listMessageEndpoints(frame.inFlight))
  const usedZones = new Set<string>()
  const outside: DhtId[] = []
  const marks = distinctItems([...important, ...ids]).flatMap((id) => {
    const anchorZone = findAnchorZone(frame, id, slice)
    if (anchorZone === undefined || usedZones.has(anchorZone.code)) {
      if (important.has(id) || slice.length === 0) outside.push(id)
      return []
    }
    usedZones.add(anchorZone.code)
    const box = canZoneToPixelRect(square, anchorZone)
    const mark = createOverlayNodeShape(id, rectCenter(box), clamp(box.width - 4, 22, height))
    // A node's label must fit in its zone, but the label of an important node may be twice as large. Any larger label
    // would hide the lookup path.
    const slack = important.has(id) ? 2 : 1
    const isNamed = mark.width <= slack * box.width && mark.height <= slack * box.height
    return isNamed || important.has(id) || messageEndpoints.has(id) ? { ...mark, isNamed } : []
  })
  const beside = layOutInMargin(outside, margin)
  return {
    kind: 'can',
    figure: square,
    square,
    panel,
    margin,
    slice,
    tiles,
    spots: layOutCanKeys(picture, square, tiles),
    hasNodesAside: beside.length > 0,
    marks: shrinkOverlappingNodes([...beside, ...marks]),
    // The area in which messages may be drawn. If there is space to the right of the square, the area extends into it,
    // so that a message can be drawn on the right edge.
    area: { ...square, x: square.x - 4, width: square.width + (margin.x > square.x + square.width ? 48 : 8) },
    pathBetween(from, to, variant) {
      // Only a message between neighboring zones may wrap around the edges of the square. Any other message, such as a
      // reply, is not routed through the zones, so its path stays inside the square.
      const abut =
        anyZonesTouch(getCanZones(frame.state(from.id)), getCanZones(frame.state(to.id))) ||
        request?.hops.some(({ id, forwarded }) => id === from.id && forwarded?.to === to.id)
      const wraps = abut && rectContains(square, from.at) && rectContains(square, to.at)
      const paths = (rules.dimensions === 1 ? STRIP_CURVE_OFFSETS : CURVE_OFFSETS).map((bow) => {
        const curveTo = (end: Point) => trimCurveAtNodeEdges(createBentCurveBetween(from.at, end, bow), from, to)
        return wraps ? shortestCurveOnTorus(square, from.at, to.at, curveTo) : curveTo(to.at)
      })
      const others = marks.filter(({ id, isNamed }) => isNamed && id !== from.id && id !== to.id)
      const clear = paths.filter((path) => !crosses(path, others))
      return [...clear, ...paths][variant] as BezierCurve | WraparoundCurve
    },
    nodeAt: (point) => tiles.findLast(({ box }) => rectContains(box, point))?.id,
  }
}

function crosses(path: MessageTravelPath, marks: readonly OverlayNodeShape[]): boolean {
  return range(SAMPLES).some((i) => {
    const point = pointOnTravelPath(path, i / SAMPLES)
    return marks.some(({ at, height }) => distance(at, point) < height / 2 + 2)
  })
}

/**
 * Chooses which 2-D slice of a space with 3 or 4 dimensions is drawn, and returns its coordinates on the extra axes.
 * The slice always cuts through the focused node's zone. On each axis, it uses the target's coordinate if that lies
 * inside the zone.
 */
function chooseSlice({ after, focusedNode, request, rules }: OverlayViewModel): number[] {
  const [zone = zoneFromBinaryCode('', rules.dimensions)] = getCanZones(after)
  return idToTorusPoint(request?.task.key ?? focusedNode, rules)
    .map((at, axis) => {
      const [low, high] = [zone.low[axis] as number, zone.high[axis] as number]
      return at >= low && at < high ? at : low + (3 / 8) * (high - low)
    })
    .slice(2)
}

/**
 * Returns the part of a node's zone that the node owns for the whole run. The node is drawn in this part, so that it
 * does not move when its zone shrinks or grows.
 */
function findAnchorZone(frame: OverlayFrame, id: DhtId, slice: readonly number[]): CanZone | undefined {
  const at = (cursor: number) => getCanZones(frame.recording.stateAt(id, cursor))
  const now = at(frame.cursor)
  const ever = [...at(0), ...(frame.revealsFuture ? at(Number.POSITIVE_INFINITY) : []), ...now].filter(
    (zone) =>
      isZoneInDrawnPlane(zone, slice) && (now.length === 0 || now.some(({ code }) => zone.code.startsWith(code))),
  )
  return ever.reduce(
    (anchorZone: CanZone | undefined, zone) => (zone.code.startsWith(anchorZone?.code ?? '') ? zone : anchorZone),
    undefined,
  )
}

/**
 * Places nodes in a row or column in the margin beside the square, below the note there. Omits nodes that do not fit.
 */
function layOutInMargin(ids: readonly DhtId[], margin: PixelRect): OverlayNodeShape[] {
  const { width } = createOverlayNodeShape(Math.max(0, ...ids), margin, 24)
  const step = margin.height < 80 ? { x: width + 16, y: 0 } : { x: 0, y: 52 }
  return ids
    .map((id, i) =>
      createOverlayNodeShape(
        id,
        { x: margin.x + width / 2 + i * step.x, y: margin.y + DHT_FIGURE_LINE_HEIGHT + 16 + i * step.y },
        24,
      ),
    )
    .filter(({ at }) => rectContains(margin, { x: at.x + width / 2, y: at.y + 12 }))
}

/**
 * The width of the border around CAN's square. The coordinate space wraps around, so each side of the border shows the
 * zones from the opposite edge of the square.
 */
export const CAN_BORDER_WIDTH = 21

/** Divides the available space into the square, the distance panel and the margin. */
function getCanFigureAreas(bounds: PixelRect, dimensions: number) {
  const { x, y, width, height } = bounds
  const around = CAN_BORDER_WIDTH + 22
  const top = y + CAN_BORDER_WIDTH + (dimensions > 2 ? DHT_FIGURE_LINE_HEIGHT + 4 : 2)
  const bottom = y + height
  if (dimensions === 1 || (width < DHT_FIGURE_NARROW_BREAKPOINT && height > width * 0.7)) {
    const side = clamp(width - around - CAN_BORDER_WIDTH, 60, bottom - top - around - 48)
    const square =
      dimensions === 1
        ? { x: x + CAN_BORDER_WIDTH, y: top, width: width - 2 * CAN_BORDER_WIDTH, height: Math.min(130, side) }
        : { x: x + (width - side + around - CAN_BORDER_WIDTH) / 2, y: top, width: side, height: side }
    const under = top + square.height + around
    const panel =
      bottom - under > 130 ? { x, y: under, width: Math.min(260, width / 2), height: bottom - under } : undefined
    const left = panel ? panel.width + 24 : 0
    return { square, panel, margin: { x: x + left, y: under, width: width - left, height: 48 } }
  }
  const left = width < DHT_FIGURE_NARROW_BREAKPOINT ? 0 : clamp(width * 0.23, 150, 210)
  const side = clamp(bottom - top - around, 60, width - left - around - CAN_BORDER_WIDTH - 112)
  const square = {
    x: Math.max(x + left + around, x + (width - side) / 2 - (left ? 0 : 40)),
    y: top,
    width: side,
    height: side,
  }
  const right = square.x + side + CAN_BORDER_WIDTH + (width > 800 ? 28 : 8)
  return {
    square,
    panel: left > 0 ? { x, y: top, width: left - 12, height: bottom - top } : undefined,
    margin: { x: right, y: top, width: x + width - right, height: bottom - top },
  }
}
