import { KEY_RANGE_BAND_WIDTH, type RingLayout, ringDirectionOf, ringPointOf } from '../../../dht/ring/ringGeometry.ts'
import { meanNodeSpacing, ringNodeRadius } from '../../../dht/ring/ringNodes.ts'
import { successorPointerPath } from '../../../dht/ring/ringPointers.ts'
import type { RingViewport } from '../../layout/ringViewport.ts'
import { getKeyRangeStart, listStoredRingKeys, type RingNodeStatus } from '../../model/ringSnapshot.ts'
import type { ChordToggleVisibility } from '../../model/ringToggles.ts'

/** The CSS custom properties that the canvas uses for its colors. */
export const RING_COLOR_TOKENS = [
  '--sunken',
  '--band-a',
  '--band-b',
  '--node',
  '--ink-3',
  '--line-2',
  '--paper',
  '--key',
  '--join',
  '--join-tint',
  '--fail',
  '--fail-tint',
] as const
export type RingColors = Readonly<Record<(typeof RING_COLOR_TOKENS)[number], string>>

/**
 * Nodes are drawn as dots if their mean spacing is at least this many pixels. Closer nodes are drawn as thin strokes
 * across the ring, which show where the nodes cluster.
 */
const MIN_DOT_SPACING = 5
/**
 * Key ranges are drawn as arcs in two alternating grays. If the mean arc is narrower than this many pixels, the grays
 * would only flicker, so no arcs are drawn.
 */
const MIN_ARC_WIDTH = 4
/** A pointer shorter than this many pixels is not drawn, because it would blend into the ring. */
const MIN_POINTER_LENGTH = 6

/** Paints the static parts of a very large ring. The SVG shapes on top of the canvas use the same viewport. */
export function paintRingOnCanvas(
  context: CanvasRenderingContext2D,
  scene: RingViewport,
  toggles: Pick<ChordToggleVisibility, 'keys' | 'ownership' | 'pointers'>,
  colors: RingColors,
): void {
  const { layout, snapshot } = scene
  const spacing = meanNodeSpacing(layout, snapshot.ids.length)
  paintTrack(context, layout, colors)
  if (toggles.ownership && spacing >= MIN_ARC_WIDTH) paintArcs(context, scene, colors)
  if (toggles.pointers) paintPointers(context, scene, colors)
  if (spacing < MIN_DOT_SPACING) paintNodeStrokes(context, scene, colors)
  if (toggles.keys) paintKeys(context, scene, colors)
  if (spacing >= MIN_DOT_SPACING) paintNodeDots(context, scene, colors)
}

function paintTrack(context: CanvasRenderingContext2D, { centre, radius, zoom }: RingLayout, colors: RingColors) {
  context.beginPath()
  context.arc(centre.x, centre.y, radius, 0, 2 * Math.PI)
  context.lineWidth = KEY_RANGE_BAND_WIDTH * zoom
  context.strokeStyle = colors['--sunken']
  context.stroke()
}

/** Returns the canvas angle of an identifier, measured clockwise from three o'clock. */
function canvasAngle({ size }: RingLayout, id: number): number {
  return (id / size) * 2 * Math.PI - Math.PI / 2
}

function paintArcs(context: CanvasRenderingContext2D, { snapshot, layout, visible }: RingViewport, colors: RingColors) {
  const shown = new Set(visible)
  const paths = [new Path2D(), new Path2D()] as const
  let owners = 0
  snapshot.ids.forEach((id, index) => {
    const from = getKeyRangeStart(snapshot, index)
    if (from === undefined) return
    const path = paths[(++owners % 2) as 0 | 1]
    if (!shown.has(index)) return
    const start = canvasAngle(layout, from)
    const end = canvasAngle(layout, id)
    const { x, y } = layout.centre
    path.moveTo(x + layout.radius * Math.cos(start), y + layout.radius * Math.sin(start))
    path.arc(x, y, layout.radius, start, end <= start ? end + 2 * Math.PI : end)
  })
  context.lineWidth = KEY_RANGE_BAND_WIDTH * layout.zoom
  for (const [i, color] of [colors['--band-a'], colors['--band-b']].entries()) {
    context.strokeStyle = color
    context.stroke(paths[i] as Path2D)
  }
}

function paintKeys(context: CanvasRenderingContext2D, { snapshot, layout, box }: RingViewport, colors: RingColors) {
  const all = listStoredRingKeys(snapshot)
  const half = (all.length > 80 ? 3 : 6.4) * layout.zoom
  const path = new Path2D()
  for (const key of all) {
    const { x, y } = ringPointOf(layout, key)
    if (box !== undefined && (x < box.left || x > box.right || y < box.top || y > box.bottom)) continue
    path.moveTo(x, y - half)
    path.lineTo(x + half, y)
    path.lineTo(x, y + half)
    path.lineTo(x - half, y)
    path.closePath()
  }
  context.fillStyle = colors['--key']
  context.strokeStyle = colors['--paper']
  context.lineWidth = 1.4
  context.fill(path)
  context.stroke(path)
}

function paintPointers(
  context: CanvasRenderingContext2D,
  { snapshot, layout, visible }: RingViewport,
  colors: RingColors,
) {
  const { ids, successors } = snapshot
  context.strokeStyle = colors['--line-2']
  context.lineWidth = 1.5 * layout.zoom
  for (const index of visible) {
    const [from, to] = [ids[index] as number, successors[index]]
    if (to == null || getKeyRangeStart(snapshot, index) === undefined) continue
    const steps = (to - from + layout.size) % layout.size || layout.size
    if ((steps / layout.size) * 2 * Math.PI * layout.radius < MIN_POINTER_LENGTH) continue
    const r = ringNodeRadius(layout, ids, index)
    context.stroke(new Path2D(successorPointerPath(layout, from, to, r, r)))
  }
}

const NODE_COLORS = {
  member: { stroke: '--ink-3', fill: '--node' },
  left: { stroke: '--line-2', fill: '--node' },
  joining: { stroke: '--join', fill: '--join-tint' },
  down: { stroke: '--fail', fill: '--fail-tint' },
} as const

/** The node statuses in paint order, so that joining and crashed nodes appear on top. */
const PAINT_ORDER: readonly RingNodeStatus[] = ['member', 'left', 'joining', 'down']

function groupByStatus({ snapshot, visible }: RingViewport): Map<RingNodeStatus, number[]> {
  const groups = new Map<RingNodeStatus, number[]>(PAINT_ORDER.map((status) => [status, []]))
  for (const index of visible) groups.get(snapshot.statuses[index] as RingNodeStatus)?.push(index)
  return groups
}

/**
 * Where a node's stroke starts and ends, in pixels outward from the middle of the ring's band. Crashed nodes are drawn
 * outside the band, so that they do not hide the live nodes.
 */
const STROKE_SPANS: Readonly<Record<RingNodeStatus, readonly [from: number, to: number]>> = {
  member: [-7.5, 7.5],
  left: [-4, 4],
  joining: [-11, 11],
  down: [9, 17],
}
/**
 * The strokes of nodes that are not members, such as crashed nodes, are drawn thicker. If more nodes than this have the
 * same status, their strokes are thin too.
 */
const MAX_THICK_STROKES = 100

function paintNodeStrokes(context: CanvasRenderingContext2D, scene: RingViewport, colors: RingColors) {
  const { layout, snapshot } = scene
  for (const [status, indices] of groupByStatus(scene)) {
    const path = new Path2D()
    const [from, to] = STROKE_SPANS[status]
    for (const index of indices) {
      const { x, y } = ringDirectionOf(layout, snapshot.ids[index] as number)
      const [near, far] = [layout.radius + from * layout.zoom, layout.radius + to * layout.zoom]
      path.moveTo(layout.centre.x + near * x, layout.centre.y + near * y)
      path.lineTo(layout.centre.x + far * x, layout.centre.y + far * y)
    }
    const isMember = status === 'member'
    // Transparency makes dense areas darker than sparse areas.
    context.globalAlpha = isMember ? 0.4 : 1
    context.lineWidth = isMember || indices.length > MAX_THICK_STROKES ? 0.8 : 1.6
    context.strokeStyle = colors[NODE_COLORS[status].stroke]
    context.stroke(path)
  }
  context.globalAlpha = 1
}

function paintNodeDots(context: CanvasRenderingContext2D, scene: RingViewport, colors: RingColors) {
  const { layout, snapshot } = scene
  for (const [status, indices] of groupByStatus(scene)) {
    const discs = new Path2D()
    const crosses = new Path2D()
    for (const index of indices) {
      const { x, y } = ringPointOf(layout, snapshot.ids[index] as number)
      const r = ringNodeRadius(layout, snapshot.ids, index)
      discs.moveTo(x + r, y)
      discs.arc(x, y, r, 0, 2 * Math.PI)
      if (status !== 'down') continue
      crosses.moveTo(x - r, y - r)
      crosses.lineTo(x + r, y + r)
      crosses.moveTo(x + r, y - r)
      crosses.lineTo(x - r, y + r)
    }
    context.fillStyle = colors[NODE_COLORS[status].fill]
    context.strokeStyle = colors[NODE_COLORS[status].stroke]
    context.setLineDash(status === 'joining' ? [5, 3.5] : status === 'left' ? [2, 4] : [])
    context.lineWidth = 1.75 * layout.zoom
    context.fill(discs)
    context.stroke(discs)
    context.setLineDash([])
    context.stroke(crosses)
  }
}
