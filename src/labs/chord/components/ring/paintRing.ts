import { isPointInBounds } from '../../../../scene/graphics/camera.ts'
import { createCrossMarkSvgPath } from '../../../../scene/graphics/geometry.ts'
import { clockwiseAngle, createDiamondSvgPath, ringPointAtId } from '../../../../scene/graphics/ringGeometry.ts'
import { meanNodeSpacing, ringNodeRadius } from '../../../dht/ring/ringNodes.ts'
import { smoothPathThrough, successorPointerPoints } from '../../../dht/ring/ringPointers.ts'
import { KEY_RANGE_BAND_WIDTH } from '../../../dht/ring/ringSizes.ts'
import { keyDiamondRadius, layOutKeyRangeArcs } from '../../layout/keyShapes.ts'
import type { RingViewport } from '../../layout/ringViewport.ts'
import { getKeyRangeStart, listStoredRingKeys, type RingNodeStatus } from '../../model/ringSnapshot.ts'
import type { ChordToggleValues } from '../../model/ringToggles.ts'

/** The CSS custom properties that the canvas uses for its colors. */
export const RING_CANVAS_CSS_COLORS = [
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
type RingColors = Readonly<Record<(typeof RING_CANVAS_CSS_COLORS)[number], string>>

export type RingCanvasToggles = Pick<ChordToggleValues, 'keys' | 'ownership' | 'pointers'>

/** The visible part of the ring, with the canvas and the colors to paint it with. */
interface RingPainter extends RingViewport {
  readonly context: CanvasRenderingContext2D
  readonly colors: RingColors
}

/**
 * Nodes are drawn as dots if their mean spacing is at least this many units. Closer nodes are drawn as thin strokes
 * across the ring, which show where the nodes cluster.
 */
const MIN_DOT_SPACING = 5
/**
 * Key ranges are drawn as arcs in two alternating grays. If the mean arc is narrower than this many units, the grays
 * would only flicker, so no arcs are drawn.
 */
const MIN_ARC_WIDTH = 4
/** A pointer shorter than this many units is not drawn, because it would blend into the ring. */
const MIN_POINTER_LENGTH = 6

/** Paints the static parts of a very large ring. The SVG shapes on top of the canvas use the same viewport. */
export function paintRingOnCanvas(
  context: CanvasRenderingContext2D,
  viewport: RingViewport,
  toggles: RingCanvasToggles,
  colors: RingColors,
): void {
  const painter = { ...viewport, context, colors }
  const spacing = meanNodeSpacing(viewport.layout, viewport.snapshot.ids.length)
  paintTrack(painter)
  if (toggles.ownership && spacing >= MIN_ARC_WIDTH) paintArcs(painter)
  if (toggles.pointers) paintPointers(painter)
  if (spacing < MIN_DOT_SPACING) paintNodeStrokes(painter)
  if (toggles.keys) paintKeys(painter)
  if (spacing >= MIN_DOT_SPACING) paintNodeDots(painter)
}

function paintTrack({ context, colors, layout: { centre, radius } }: RingPainter) {
  context.beginPath()
  context.arc(centre.x, centre.y, radius, 0, 2 * Math.PI)
  context.lineWidth = KEY_RANGE_BAND_WIDTH
  context.strokeStyle = colors['--band-a']
  context.stroke()
}

function paintArcs({ context, colors, ...viewport }: RingPainter) {
  context.save()
  context.translate(viewport.layout.centre.x, viewport.layout.centre.y)
  context.fillStyle = colors['--band-b']
  // The track already has the other gray.
  for (const { tone, path } of layOutKeyRangeArcs(viewport, undefined)) if (tone === 'b') context.fill(new Path2D(path))
  context.restore()
}

function paintKeys({ context, colors, snapshot, layout, box }: RingPainter) {
  const all = listStoredRingKeys(snapshot)
  const half = keyDiamondRadius(all.length)
  const path = new Path2D()
  for (const key of all) {
    const at = ringPointAtId(layout, key)
    if (box === undefined || isPointInBounds(box, at)) path.addPath(new Path2D(createDiamondSvgPath(at, half)))
  }
  context.fillStyle = colors['--key']
  context.strokeStyle = colors['--paper']
  context.lineWidth = 1.4
  context.fill(path)
  context.stroke(path)
}

function paintPointers({ context, colors, snapshot, layout, visible }: RingPainter) {
  const { ids, successors } = snapshot
  context.strokeStyle = colors['--line-2']
  context.lineWidth = 1.5
  for (const index of visible) {
    const [from, to] = [ids[index] as number, successors[index]]
    if (to == null || getKeyRangeStart(snapshot, index) === undefined) continue
    if (clockwiseAngle(layout, from, to) * layout.radius < MIN_POINTER_LENGTH) continue
    const r = ringNodeRadius(layout, ids, index)
    context.stroke(new Path2D(smoothPathThrough(successorPointerPoints(layout, from, to, r, r))))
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

/**
 * Where a node's stroke starts and ends, outward from the middle of the ring's band. Crashed nodes are drawn
 * outside the band, so that they do not hide the live nodes.
 */
const STROKE_SPANS: Readonly<Record<RingNodeStatus, readonly [from: number, to: number]>> = {
  member: [-7.5, 7.5],
  left: [-4, 4],
  joining: [-11, 11],
  down: [9, 17],
}
/**
 * Crashed, joining and departed nodes are drawn with thick strokes, so that they stand out. If more than this many
 * nodes have the same status, they get thin strokes, because so many thick strokes would merge.
 */
const MAX_THICK_STROKES = 100

function paintNodeStrokes({ context, colors, snapshot, layout, visible }: RingPainter) {
  for (const status of PAINT_ORDER) {
    const indices = visible.filter((index) => snapshot.statuses[index] === status)
    const path = new Path2D()
    const [from, to] = STROKE_SPANS[status]
    for (const index of indices) {
      const id = snapshot.ids[index] as number
      const near = ringPointAtId(layout, id, from)
      const far = ringPointAtId(layout, id, to)
      path.moveTo(near.x, near.y)
      path.lineTo(far.x, far.y)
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

function paintNodeDots({ context, colors, snapshot, layout, visible }: RingPainter) {
  for (const status of PAINT_ORDER) {
    const discs = new Path2D()
    const crosses = new Path2D()
    for (const index of visible) {
      if (snapshot.statuses[index] !== status) continue
      const { x, y } = ringPointAtId(layout, snapshot.ids[index] as number)
      const r = ringNodeRadius(layout, snapshot.ids, index)
      discs.moveTo(x + r, y)
      discs.arc(x, y, r, 0, 2 * Math.PI)
      if (status === 'down') crosses.addPath(new Path2D(createCrossMarkSvgPath({ x, y }, r)))
    }
    context.fillStyle = colors[NODE_COLORS[status].fill]
    context.strokeStyle = colors[NODE_COLORS[status].stroke]
    context.setLineDash(status === 'joining' ? [5, 3.5] : status === 'left' ? [2, 4] : [])
    context.lineWidth = 1.75
    context.fill(discs)
    context.stroke(discs)
    context.setLineDash([])
    context.stroke(crosses)
  }
}
