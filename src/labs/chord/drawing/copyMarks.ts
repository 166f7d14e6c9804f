import type { World } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { type Id, inHalfOpen } from '../../../protocols/dht/identifiers.ts'
import { changeOf, type Focus } from '../../../scene/focus.ts'
import type { Point } from '../../../scene/geometry.ts'
import { pointOf, type RingLayout } from '../../../scene/ring.ts'

/** A key where a node stores it, beside that node. */
export interface CopyMark {
  readonly node: Id
  readonly key: Id
  readonly at: Point
  /** On which side of its diamond the key's identifier stands: away from the ring. */
  readonly side: 'left' | 'right'
  /** The owner's own, or a copy for when the owner fails. */
  readonly kind: 'own' | 'copy'
  /** Whether the event brings it to the node or takes it away. */
  readonly tone: 'plain' | 'come' | 'gone'
}

/** With more marks than this they would hide the ring: then the inspector has them. */
const MOST = 48
/** Marks beside one node; the space between two, and how far outside the ring they stand, in pixels before zoom. */
const MOST_AT_NODE = 4
const SPACE = 17
const OUTSIDE = 37
/** Up to this share of the radius above or below the centre, the way out of the ring is too flat for two lines. */
const FLAT = 0.68

/**
 * The keys beside the nodes that store them: all of them where keys have replicas, else those that the event moves
 * from one node to another, and those that cannot be seen on the ring.
 */
export function copyMarks(
  world: World<ChordState>,
  focus: Focus,
  layout: RingLayout,
  ids: readonly Id[],
  replicas: number,
  covered: ReadonlySet<Id> = new Set(),
): CopyMark[] {
  const isShown = (key: Id) => replicas > 1 || covered.has(key)
  const marks = ids.flatMap((id) => marksAt(world, focus, layout, id, isShown))
  return marks.length > MOST ? marks.filter(({ tone }) => tone !== 'plain').slice(0, MOST) : marks
}

function marksAt(
  world: World<ChordState>,
  focus: Focus,
  layout: RingLayout,
  id: Id,
  isShown: (key: Id) => boolean,
): CopyMark[] {
  const state = world.state(id)
  if (state === undefined || world.status(id) !== 'up') return []
  const change = changeOf(focus, id, 'keys')
  const before = (change?.before ?? state.keys) as ChordState['keys']
  const after = (change?.after ?? state.keys) as ChordState['keys']
  const moved = changeOf(focus, id, 'predecessor')
  const oldPredecessor = moved === undefined ? state.predecessor : (moved.before as Id | null)
  const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])]
  const marks = keys.flatMap((text): Omit<CopyMark, 'at' | 'side'>[] => {
    const tone = text in before ? (text in after ? 'plain' : 'gone') : 'come'
    const key = Number(text)
    if (tone === 'plain' && !isShown(key)) return []
    const predecessor = tone === 'gone' ? oldPredecessor : state.predecessor
    const owns = predecessor === null || inHalfOpen(key, predecessor, id)
    return [{ node: id, key, kind: owns ? 'own' : 'copy', tone }]
  })
  const side = pointOf(layout, id).x < layout.centre.x ? 'left' : 'right'
  const shown = marks.slice(0, MOST_AT_NODE)
  return shown.map((mark, i) => ({ ...mark, side, at: placeOf(layout, id, i, shown.length) }))
}

/** One mark after the other away from the ring; one above the other where that would run into the identifiers. */
function placeOf(layout: RingLayout, id: Id, i: number, count: number): Point {
  const { centre, radius, zoom } = layout
  const isFlat = Math.abs(pointOf(layout, id).y - centre.y) < FLAT * radius
  if (!isFlat) return pointOf(layout, id, (OUTSIDE + SPACE * i) * zoom)
  const { x, y } = pointOf(layout, id, OUTSIDE * zoom)
  return { x, y: y + (i - (count - 1) / 2) * SPACE * zoom }
}
