import type { Address } from '../../../engine/kernel/role.ts'
import { DIRECTORY } from '../../../protocols/chord/centralDirectory.ts'
import type { Id } from '../../../protocols/dht/identifiers.ts'
import { type Curve, lerp, type Point, pair } from '../../../scene/geometry.ts'
import { pointOf, type RingLayout, spanOf } from '../../../scene/ring.ts'
import { messageCurve } from '../../../scene/ringPointers.ts'
import type { Size } from '../../../ui/useSize.ts'
import { BITS } from './designs.ts'
import type { Measured } from './measure.ts'

/** From this many nodes on a bar stands for several, with their mean. */
const MOST_BARS = 128
/** From this many nodes on, nodes are not drawn one by one. */
const MOST_NODES = 128
/** From this many steps on a way along the ring is one line. */
const MOST_HOPS = 40

/** Size of the directory's box, in pixels. */
export const DIRECTORY_BOX: Size = { width: 92, height: 46 }

/** What is drawn of a design. */
export interface DesignMarks {
  readonly layout: RingLayout
  /** Bars outside the ring, each as long as the share of the queries that its node handles. */
  readonly bars: string
  readonly barWidth: number
  /** Length of a bar of 100 %, in pixels. */
  readonly whole: number
  /** Nodes that are drawn one by one. */
  readonly nodes: readonly Point[]
  /** The way of the example's query, step by step, or as one line where there are too many. */
  readonly way: readonly Curve[]
  readonly wayAlong: string | undefined
  readonly from: Point
  /** Where the key is found; undefined where it is not. */
  readonly to: Point | undefined
  /** The node that has crashed. The directory says so itself. */
  readonly crashed: Point | undefined
  /** The way of a query that finds the directory crashed. */
  readonly lost: Curve | undefined
}

export function designMarks(measured: Measured, size: Size): DesignMarks {
  const room = Math.min(size.width, size.height)
  const whole = room * 0.17
  const layout: RingLayout = {
    centre: { x: size.width / 2, y: size.height / 2 },
    radius: Math.max(20, room / 2 - whole * 0.75 - 8),
    size: 2 ** BITS,
    zoom: 1,
  }
  const place = (address: Address): Point => (address === DIRECTORY ? layout.centre : pointOf(layout, address as Id))
  const { example, crashed, nodes } = measured
  const [first, last] = [example[0] as Address, example[example.length - 1] as Address]
  const isLong = example.length > MOST_HOPS
  return {
    layout,
    whole,
    ...barsOf(measured, layout, whole),
    nodes: nodes.length > MOST_NODES ? [] : nodes.map(({ id }) => place(id)),
    way: isLong ? [] : curvesOf(example, layout),
    wayAlong: isLong ? along(layout, first as Id, last as Id) : undefined,
    from: place(first),
    to: example.length > 1 ? place(last) : undefined,
    crashed: crashed === undefined || crashed === DIRECTORY ? undefined : place(crashed),
    lost: crashed === DIRECTORY ? straight(first, DIRECTORY, layout) : undefined,
  }
}

function barsOf({ nodes }: Measured, layout: RingLayout, whole: number) {
  const bars = Math.min(nodes.length, MOST_BARS)
  let path = ''
  for (let i = 0; i < bars; i++) {
    const part = nodes.slice(Math.floor((i * nodes.length) / bars), Math.floor(((i + 1) * nodes.length) / bars))
    const load = part.reduce((sum, node) => sum + node.load, 0) / part.length
    const id = (part[Math.floor(part.length / 2)] as { id: Id }).id
    if (load * whole < 1) continue
    path += `M${pair(pointOf(layout, id, 6))}L${pair(pointOf(layout, id, 6 + load * whole))}`
  }
  return { bars: path, barWidth: Math.max(1.5, Math.min(5, (3 * layout.radius) / bars)) }
}

function curvesOf(example: readonly Address[], layout: RingLayout): Curve[] {
  return example.slice(1).map((to, i) => {
    const from = example[i] as Address
    if (from === DIRECTORY || to === DIRECTORY) return straight(from, to, layout)
    // A short step is a shallow one: deep and narrow it would be a spike.
    const depth = 0.5 * Math.min(1, spanOf(layout, from as Id, to as Id) / (Math.PI / 6))
    return messageCurve(layout, from as Id, to as Id, 4, 4, depth)
  })
}

/** To the directory's box in the centre, or from there. */
function straight(from: Address, to: Address, layout: RingLayout): Curve {
  const outside = pointOf(layout, (from === DIRECTORY ? to : from) as Id, -6)
  const [dx, dy] = [outside.x - layout.centre.x, outside.y - layout.centre.y]
  const { width, height } = DIRECTORY_BOX
  const toEdge = Math.min((width / 2 + 5) / Math.abs(dx), (height / 2 + 5) / Math.abs(dy))
  const inside = lerp(layout.centre, outside, Math.min(1, toEdge))
  const control = { x: (outside.x + inside.x) / 2, y: (outside.y + inside.y) / 2 }
  return from === DIRECTORY ? { from: inside, control, to: outside } : { from: outside, control, to: inside }
}

/** One line along the inside of the ring, clockwise. */
function along(layout: RingLayout, from: Id, to: Id): string {
  const r = layout.radius - 9
  const large = spanOf(layout, from, to) > Math.PI ? 1 : 0
  return `M${pair(pointOf(layout, from, -9))}A${r} ${r} 0 ${large} 1 ${pair(pointOf(layout, to, -9))}`
}
