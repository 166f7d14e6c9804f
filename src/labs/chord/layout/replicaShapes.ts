import type { World } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { type DhtId, inHalfOpenInterval } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInDisplayedStep } from '../../../scene/frameFocus.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { type RingLayout, ringPointOf } from '../../dht/ring/ringGeometry.ts'

/** A stored key, drawn beside the node that stores it. */
export interface RingReplicaShape {
  readonly node: DhtId
  readonly key: DhtId
  readonly at: Point
  /** The side of the diamond on which the key's label appears, facing away from the ring. */
  readonly side: 'left' | 'right'
  /** `own` if the node owns the key, or `copy` for a replica. */
  readonly kind: 'own' | 'copy'
  /** Whether the current event adds the key to the node or removes it. */
  readonly tone: 'plain' | 'come' | 'gone'
}

/** More keys would hide the ring. Above this limit only changed keys are drawn, and the inspector lists the rest. */
const MAX_SHAPES = 48
/**
 * The maximum number of keys beside one node, then their spacing and their distance from the ring in pixels before
 * zoom.
 */
const MAX_PER_NODE = 4
const SPACING = 17
const RING_OFFSET = 37
/**
 * Within this fraction of the radius above or below the center, the outward direction is too horizontal to stack labels
 * along it.
 */
const SIDE_ZONE = 0.68

/**
 * Lays out keys beside the nodes that store them. With replication, shows all keys. Otherwise shows only the keys that
 * the event moves and the keys that a node hides on the ring.
 */
export function layOutRingReplicas(
  world: World<ChordState>,
  focus: DisplayedStepDetails,
  layout: RingLayout,
  ids: readonly DhtId[],
  replicas: number,
  covered: ReadonlySet<DhtId> = new Set(),
): RingReplicaShape[] {
  const isShown = (key: DhtId) => replicas > 1 || covered.has(key)
  const shapes = ids.flatMap((id) => layOutNodeKeys(world, focus, layout, id, isShown))
  return shapes.length > MAX_SHAPES ? shapes.filter(({ tone }) => tone !== 'plain').slice(0, MAX_SHAPES) : shapes
}

function layOutNodeKeys(
  world: World<ChordState>,
  focus: DisplayedStepDetails,
  layout: RingLayout,
  id: DhtId,
  isShown: (key: DhtId) => boolean,
): RingReplicaShape[] {
  const state = world.state(id)
  if (state === undefined || world.status(id) !== 'up') return []
  const change = findFieldChangeInDisplayedStep(focus, id, 'keys')
  const before = (change?.before ?? state.keys) as ChordState['keys']
  const after = (change?.after ?? state.keys) as ChordState['keys']
  const moved = findFieldChangeInDisplayedStep(focus, id, 'predecessor')
  const oldPredecessor = moved === undefined ? state.predecessor : (moved.before as DhtId | null)
  const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])]
  const shapes = keys.flatMap((text): Omit<RingReplicaShape, 'at' | 'side'>[] => {
    const tone = text in before ? (text in after ? 'plain' : 'gone') : 'come'
    const key = Number(text)
    if (tone === 'plain' && !isShown(key)) return []
    const predecessor = tone === 'gone' ? oldPredecessor : state.predecessor
    const owns = predecessor === null || inHalfOpenInterval(key, predecessor, id)
    return [{ node: id, key, kind: owns ? 'own' : 'copy', tone }]
  })
  const side = ringPointOf(layout, id).x < layout.centre.x ? 'left' : 'right'
  const shown = shapes.slice(0, MAX_PER_NODE)
  return shown.map((shape, i) => ({ ...shape, side, at: keyPosition(layout, id, i, shown.length) }))
}

/** Stacks the keys outward from the ring, or vertically where they would run into each other's labels. */
function keyPosition(layout: RingLayout, id: DhtId, i: number, count: number): Point {
  const { centre, radius, zoom } = layout
  const isAtSide = Math.abs(ringPointOf(layout, id).y - centre.y) < SIDE_ZONE * radius
  if (!isAtSide) return ringPointOf(layout, id, (RING_OFFSET + SPACING * i) * zoom)
  const { x, y } = ringPointOf(layout, id, RING_OFFSET * zoom)
  return { x, y: y + (i - (count - 1) / 2) * SPACING * zoom }
}
