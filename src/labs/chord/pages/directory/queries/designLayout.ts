import { pairs, ticks } from 'd3-array'
import type { Address } from '../../../../../engine/kernel/role.ts'
import { LOOKUP_SYSTEM_ID_BITS } from '../../../../../page-models/chord/directory/lookupSystem.ts'
import type { LookupMeasurement } from '../../../../../page-models/chord/directory/measureLookupSystem.ts'
import { CENTRAL_DIRECTORY_ADDRESS } from '../../../../../protocols/chord/centralDirectory.ts'
import { sumOfField } from '../../../../../protocols/collections.ts'
import type { DhtId } from '../../../../../protocols/dht/identifiers.ts'
import {
  type BezierCurve,
  clamp,
  formatSvgPoint,
  interpolatePoints,
  type Point,
} from '../../../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../../../scene/graphics/ringGeometry.ts'
import {
  centerOfFigure,
  clockwiseAngle,
  ringAngleAtId,
  ringPointAtAngle,
  ringPointAtId,
} from '../../../../../scene/graphics/ringGeometry.ts'
import type { ElementSize } from '../../../../../ui/hooks/useElementSize.ts'
import { ringMessageCurve } from '../../../../dht/ring/ringPointers.ts'

/** With more nodes than this, each bar shows the mean load of several nodes. */
const MAX_BARS = 128
/** With more nodes than this, individual nodes are not drawn. */
const MAX_DRAWN_NODES = 128
/** A path with more hops than this is drawn as a single arc. */
const MAX_DRAWN_HOPS = 40
const MIN_CROSS_DISTANCE = 16

/** The size of the box that represents the central directory, in pixels. */
export const CENTRAL_DIRECTORY_BOX_SIZE: ElementSize = { width: 92, height: 46 }

/** Lays out the figure of one lookup design. */
export function layOutLookupMethodFigure(measured: LookupMeasurement, size: ElementSize) {
  const extent = Math.min(size.width, size.height)
  const fullBarLength = extent * 0.17
  const layout: RingLayout = {
    centre: centerOfFigure(size),
    radius: Math.max(20, extent / 2 - fullBarLength * 0.75 - 8),
    size: 2 ** LOOKUP_SYSTEM_ID_BITS,
  }
  const positionOf = (address: Address): Point =>
    address === CENTRAL_DIRECTORY_ADDRESS ? layout.centre : ringPointAtId(layout, address as DhtId)
  const { example, crashed, nodes } = measured
  const [first, last] = [example[0], example.at(-1)] as [DhtId, DhtId]
  const isLong = example.length > MAX_DRAWN_HOPS
  // The crashed node can be the start node's neighbor. Its cross then moves clockwise, so that it does not hide the start.
  const minGap = (layout.size * MIN_CROSS_DISTANCE) / (2 * Math.PI * layout.radius)
  const crossAt = (id: DhtId) =>
    ringPointAtId(layout, first + Math.max(minGap, (id - first + layout.size) % layout.size))
  const pointOnPathArc = (t: number) =>
    ringPointAtAngle(layout, ringAngleAtId(layout, first) + t * clockwiseAngle(layout, first, last), -9)
  return {
    layout,
    ...layOutLoadBars(measured, layout, fullBarLength),
    /** The positions of the individually drawn nodes. */
    nodes: nodes.length > MAX_DRAWN_NODES ? [] : nodes.map(({ id }) => positionOf(id)),
    /** The hops of the example query. Empty if there are too many, in which case `pathArc` is drawn instead. */
    hops: isLong ? [] : hopCurves(example, layout),
    pathArc: isLong ? { corners: ticks(0, 1, 50).map(pointOnPathArc) } : undefined,
    from: positionOf(first),
    /** The position where the query finds its key, or undefined if it fails. */
    to: example.length > 1 ? positionOf(last) : undefined,
    /**
     * The position of the crashed node. Undefined if nothing crashed, or if the directory crashed, because the
     * directory's own box shows that.
     */
    crashed: crashed === undefined || crashed === CENTRAL_DIRECTORY_ADDRESS ? undefined : crossAt(crashed as DhtId),
    /** The path of a query that is lost because the directory has crashed. Undefined if the directory is up. */
    lost: crashed === CENTRAL_DIRECTORY_ADDRESS ? directoryHop(first, CENTRAL_DIRECTORY_ADDRESS, layout) : undefined,
  }
}

/** Returns the SVG path of the bars outside the ring. A bar is `fullBarLength` pixels long at 100% of the queries. */
function layOutLoadBars({ nodes }: LookupMeasurement, layout: RingLayout, fullBarLength: number) {
  const bars = Math.min(nodes.length, MAX_BARS)
  let path = ''
  for (let i = 0; i < bars; i++) {
    const part = nodes.slice(Math.floor((i * nodes.length) / bars), Math.floor(((i + 1) * nodes.length) / bars))
    const load = sumOfField(part, 'load') / part.length
    const id = (part[Math.floor(part.length / 2)] as { id: DhtId }).id
    if (load * fullBarLength < 1) continue
    path += `M${formatSvgPoint(ringPointAtId(layout, id, 6))}L${formatSvgPoint(ringPointAtId(layout, id, 6 + load * fullBarLength))}`
  }
  return { bars: path, barWidth: clamp((3 * layout.radius) / bars, 1.5, 5) }
}

function hopCurves(example: readonly Address[], layout: RingLayout): BezierCurve[] {
  return pairs(example).map(([from, to]) => {
    if (from === CENTRAL_DIRECTORY_ADDRESS || to === CENTRAL_DIRECTORY_ADDRESS) return directoryHop(from, to, layout)
    // Draw a short hop as a shallow curve. A deep, narrow curve would look like a spike.
    const depth = 0.5 * Math.min(1, clockwiseAngle(layout, from as DhtId, to as DhtId) / (Math.PI / 6))
    return ringMessageCurve(layout, from as DhtId, to as DhtId, 4, 4, depth)
  })
}

/** Returns a straight line to or from the directory's box in the center. */
function directoryHop(from: Address, to: Address, layout: RingLayout): BezierCurve {
  const outside = ringPointAtId(layout, (from === CENTRAL_DIRECTORY_ADDRESS ? to : from) as DhtId, -6)
  const [dx, dy] = [outside.x - layout.centre.x, outside.y - layout.centre.y]
  const { width, height } = CENTRAL_DIRECTORY_BOX_SIZE
  const toEdge = Math.min((width / 2 + 5) / Math.abs(dx), (height / 2 + 5) / Math.abs(dy))
  const inside = interpolatePoints(layout.centre, outside, Math.min(1, toEdge))
  const control = interpolatePoints(outside, inside, 0.5)
  return from === CENTRAL_DIRECTORY_ADDRESS
    ? { from: inside, control, to: outside }
    : { from: outside, control, to: inside }
}
