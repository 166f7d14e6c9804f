import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import { type DhtId, inHalfOpenInterval } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import type { RingLayout } from '../../../scene/graphics/ringGeometry.ts'
import { ringPointAtId } from '../../../scene/graphics/ringGeometry.ts'
import { getOldAndNewStoredKeys } from '../../dht/storedKeyChange.ts'

/** A stored key, drawn beside the node that stores it. */
export interface StoredKeyShape {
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

/**
 * The maximum number of keys drawn, because more would hide the ring. Above this limit, only the keys that the step
 * adds or removes are drawn.
 */
const MAX_SHAPES = 48
const MAX_PER_NODE = 4
/** The distance between two keys of a node. */
const SPACING = 17
/** The distance from the ring to a node's first key. */
const RING_OFFSET = 37
/**
 * A node counts as being on the left or right side of the ring if its vertical distance from the center is below this
 * fraction of the radius. Its keys are then stacked vertically, because their labels would overlap in a horizontal row.
 */
const SIDE_ZONE = 0.68

/** Lays out the keys beside the nodes that store them. With `showsLost`, a crashed node's keys appear as removed. */
export function layOutKeysBesideNodes(
  world: World<ChordState>,
  focus: DisplayedStepDetails,
  layout: RingLayout,
  ids: readonly DhtId[],
  showsLost = false,
): StoredKeyShape[] {
  const shapes = ids.flatMap(layOutKeysOfNode)
  return shapes.length > MAX_SHAPES ? shapes.filter(({ tone }) => tone !== 'plain').slice(0, MAX_SHAPES) : shapes

  function layOutKeysOfNode(id: DhtId): StoredKeyShape[] {
    const state = world.state(id)
    const isUp = isNodeUp(world, id)
    if (state === undefined || !(isUp || showsLost)) return []
    const { before, after, all } = getOldAndNewStoredKeys(focus, id, state.keys)
    const moved = findFieldChangeInCurrentStep(focus, id, 'predecessor')
    const oldPredecessor = moved === undefined ? state.predecessor : (moved.before as DhtId | null)
    const shapes = all.map((text): Omit<StoredKeyShape, 'at' | 'side'> => {
      const tone = text in before ? (isUp && text in after ? 'plain' : 'gone') : 'come'
      const key = Number(text)

      const predecessor = tone === 'gone' ? oldPredecessor : state.predecessor
      const owns = predecessor === null || inHalfOpenInterval(key, predecessor, id)
      return { node: id, key, kind: owns ? 'own' : 'copy', tone }
    })
    const side = ringPointAtId(layout, id).x < layout.centre.x ? 'left' : 'right'
    const shown = shapes.slice(0, MAX_PER_NODE)
    return shown.map((shape, i) => ({ ...shape, side, at: keyPosition(layout, id, i, shown.length) }))
  }
}

/**
 * Returns the position of a node's `i`-th key. Near the top and bottom of the ring, keys are stacked away from the
 * center. At the sides they are stacked vertically, so that their labels do not overlap.
 */
function keyPosition(layout: RingLayout, id: DhtId, i: number, count: number): Point {
  const { centre, radius } = layout
  const isAtSide = Math.abs(ringPointAtId(layout, id).y - centre.y) < SIDE_ZONE * radius
  if (!isAtSide) return ringPointAtId(layout, id, RING_OFFSET + SPACING * i)
  const { x, y } = ringPointAtId(layout, id, RING_OFFSET)
  return { x, y: y + (i - (count - 1) / 2) * SPACING }
}
