import { RING_BAND_WIDTH, type RingLayout, ringDirectionOf, ringPointOf } from '../../../scene/ring.ts'
import { meanNodeSpacing, ringNodeRadius } from '../../../scene/ringNodes.ts'
import { successorPointerPath } from '../../../scene/ringPointers.ts'
import type { RingScene } from '../drawing/ringScene.ts'
import type { Layers } from '../layers.ts'
import { keysOf, ownedFrom, type Standing } from '../picture/ground.ts'

/** The CSS custom properties that the canvas uses for its colors. */
export const RING_COLOURS = [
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
export type Colours = Readonly<Record<(typeof RING_COLOURS)[number], string>>

/**
 * If the mean spacing in pixels is smaller, nodes are drawn as strokes across the band, which shows where they cluster.
 */
const STROKES = 5
/** If the mean arc is narrower in pixels, the two grays would only flicker, so arcs are not drawn. */
const FINEST_ARCS = 4
/** A shorter pointer, in pixels, cannot be distinguished from the ring. */
const SHORTEST_POINTER = 6

/** Paints the static parts of a very large ring. The SVG shapes on top of the canvas use the same viewport. */
export function paintRing(
  context: CanvasRenderingContext2D,
  scene: RingScene,
  layers: Pick<Layers, 'keys' | 'ownership' | 'pointers'>,
  colours: Colours,
): void {
  const { layout, snapshot } = scene
  const apart = meanNodeSpacing(layout, snapshot.ids.length)
  track(context, layout, colours)
  if (layers.ownership && apart >= FINEST_ARCS) arcs(context, scene, colours)
  if (layers.pointers) pointers(context, scene, colours)
  if (apart < STROKES) strokes(context, scene, colours)
  if (layers.keys) keys(context, scene, colours)
  if (apart >= STROKES) dots(context, scene, colours)
}

function track(context: CanvasRenderingContext2D, { centre, radius, zoom }: RingLayout, colours: Colours) {
  context.beginPath()
  context.arc(centre.x, centre.y, radius, 0, 2 * Math.PI)
  context.lineWidth = RING_BAND_WIDTH * zoom
  context.strokeStyle = colours['--sunken']
  context.stroke()
}

/** Returns the canvas angle of an identifier, measured clockwise from three o'clock. */
function canvasAngle({ size }: RingLayout, id: number): number {
  return (id / size) * 2 * Math.PI - Math.PI / 2
}

function arcs(context: CanvasRenderingContext2D, { snapshot, layout, visible }: RingScene, colours: Colours) {
  const shown = new Set(visible)
  const paths = [new Path2D(), new Path2D()] as const
  let owners = 0
  snapshot.ids.forEach((id, index) => {
    const from = ownedFrom(snapshot, index)
    if (from === undefined) return
    const path = paths[(++owners % 2) as 0 | 1]
    if (!shown.has(index)) return
    const start = canvasAngle(layout, from)
    const end = canvasAngle(layout, id)
    const { x, y } = layout.centre
    path.moveTo(x + layout.radius * Math.cos(start), y + layout.radius * Math.sin(start))
    path.arc(x, y, layout.radius, start, end <= start ? end + 2 * Math.PI : end)
  })
  context.lineWidth = RING_BAND_WIDTH * layout.zoom
  for (const [i, colour] of [colours['--band-a'], colours['--band-b']].entries()) {
    context.strokeStyle = colour
    context.stroke(paths[i] as Path2D)
  }
}

function keys(context: CanvasRenderingContext2D, { snapshot, layout, box }: RingScene, colours: Colours) {
  const all = keysOf(snapshot)
  const reach = (all.length > 80 ? 3 : 6.4) * layout.zoom
  const path = new Path2D()
  for (const key of all) {
    const { x, y } = ringPointOf(layout, key)
    if (box !== undefined && (x < box.left || x > box.right || y < box.top || y > box.bottom)) continue
    path.moveTo(x, y - reach)
    path.lineTo(x + reach, y)
    path.lineTo(x, y + reach)
    path.lineTo(x - reach, y)
    path.closePath()
  }
  context.fillStyle = colours['--key']
  context.strokeStyle = colours['--paper']
  context.lineWidth = 1.4
  context.fill(path)
  context.stroke(path)
}

function pointers(context: CanvasRenderingContext2D, { snapshot, layout, visible }: RingScene, colours: Colours) {
  const { ids, successors } = snapshot
  context.strokeStyle = colours['--line-2']
  context.lineWidth = 1.5 * layout.zoom
  for (const index of visible) {
    const [from, to] = [ids[index] as number, successors[index]]
    if (to == null || ownedFrom(snapshot, index) === undefined) continue
    const steps = (to - from + layout.size) % layout.size || layout.size
    if ((steps / layout.size) * 2 * Math.PI * layout.radius < SHORTEST_POINTER) continue
    const r = ringNodeRadius(layout, ids, index)
    context.stroke(new Path2D(successorPointerPath(layout, from, to, r, r)))
  }
}

/** The node statuses in paint order, so that joining and crashed nodes appear on top. */
const STANDINGS: readonly Standing[] = ['member', 'left', 'joining', 'down']

function byStanding({ snapshot, visible }: RingScene): Map<Standing, number[]> {
  const groups = new Map<Standing, number[]>(STANDINGS.map((standing) => [standing, []]))
  for (const index of visible) groups.get(snapshot.statuses[index] as Standing)?.push(index)
  return groups
}

/**
 * The radial extent of a stroke, relative to the middle of the band. Crashed nodes are drawn outside the band, so that
 * they do not hide the live nodes.
 */
const SPANS: Readonly<Record<Standing, readonly [from: number, to: number]>> = {
  member: [-7.5, 7.5],
  left: [-4, 4],
  joining: [-11, 11],
  down: [9, 17],
}
/** If more nodes have the same status, their strokes are as thin as those of members. */
const MANY = 100

function strokes(context: CanvasRenderingContext2D, scene: RingScene, colours: Colours) {
  const { layout, snapshot } = scene
  for (const [standing, indices] of byStanding(scene)) {
    const path = new Path2D()
    const [from, to] = SPANS[standing]
    for (const index of indices) {
      const { x, y } = ringDirectionOf(layout, snapshot.ids[index] as number)
      const [near, far] = [layout.radius + from * layout.zoom, layout.radius + to * layout.zoom]
      path.moveTo(layout.centre.x + near * x, layout.centre.y + near * y)
      path.lineTo(layout.centre.x + far * x, layout.centre.y + far * y)
    }
    const isMember = standing === 'member'
    // Transparency makes dense areas darker than sparse areas.
    context.globalAlpha = isMember ? 0.4 : 1
    context.lineWidth = isMember || indices.length > MANY ? 0.8 : 1.6
    context.strokeStyle = strokeOf(standing, colours)
    context.stroke(path)
  }
  context.globalAlpha = 1
}

function dots(context: CanvasRenderingContext2D, scene: RingScene, colours: Colours) {
  const { layout, snapshot } = scene
  for (const [standing, indices] of byStanding(scene)) {
    const discs = new Path2D()
    const crosses = new Path2D()
    for (const index of indices) {
      const { x, y } = ringPointOf(layout, snapshot.ids[index] as number)
      const r = ringNodeRadius(layout, snapshot.ids, index)
      discs.moveTo(x + r, y)
      discs.arc(x, y, r, 0, 2 * Math.PI)
      if (standing !== 'down') continue
      crosses.moveTo(x - r, y - r)
      crosses.lineTo(x + r, y + r)
      crosses.moveTo(x + r, y - r)
      crosses.lineTo(x - r, y + r)
    }
    context.fillStyle = fillOf(standing, colours)
    context.strokeStyle = strokeOf(standing, colours)
    context.setLineDash(standing === 'joining' ? [5, 3.5] : standing === 'left' ? [2, 4] : [])
    context.lineWidth = 1.75 * layout.zoom
    context.fill(discs)
    context.stroke(discs)
    context.setLineDash([])
    context.stroke(crosses)
  }
}

function strokeOf(standing: Standing, colours: Colours): string {
  if (standing === 'down') return colours['--fail']
  if (standing === 'joining') return colours['--join']
  return standing === 'left' ? colours['--line-2'] : colours['--ink-3']
}

function fillOf(standing: Standing, colours: Colours): string {
  if (standing === 'down') return colours['--fail-tint']
  return standing === 'joining' ? colours['--join-tint'] : colours['--node']
}
