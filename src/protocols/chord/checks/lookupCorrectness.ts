import type { RunningWorld, UserOperation, World } from '../../../engine/kernel/world.ts'
import { type DhtId, inHalfOpenInterval } from '../../dht/identifiers.ts'
import type { DhtLookupResult } from '../../dht/lookupResults.ts'
import type { ChordQuery, ChordState } from '../messages.ts'
import { ChordRingTopology } from './ringTopology.ts'

/** Up to this many nodes, every lookup result is checked against the whole ring. */
const MAX_NODES_FOR_FULL_CHECK = 2048

/**
 * Whether the node that answered owns the key (slide 9). The first live member at or after the key is always correct,
 * even if a crash has broken the ring. While that member is still joining, the first node on the ring is also correct.
 */
export function isAnsweredByCorrectOwner(operation: UserOperation, world: RunningWorld<ChordState>): boolean {
  const { key } = operation.description as Pick<ChordQuery, 'key'>
  const { owner } = operation.result as DhtLookupResult
  if (owner === null) return false
  if (world.addresses.length > MAX_NODES_FOR_FULL_CHECK && ownsByLocalPointers(owner, key, world)) return true
  const ring = ringOf(world)
  return owner === ring.members.atOrAfter(key) || owner === ring.owner(key)
}

/**
 * Whether the node and its predecessor point to each other and the key lies between them. If so, no ring member is
 * between them, unless the ring has split. This cheap test suffices for most results on a large ring.
 */
function ownsByLocalPointers(owner: DhtId, key: DhtId, world: World<ChordState>): boolean {
  const predecessor = world.state(owner)?.predecessor ?? null
  if (predecessor === null || world.status(owner) !== 'up' || world.status(predecessor) !== 'up') return false
  return world.state(predecessor)?.successor === owner && inHalfOpenInterval(key, predecessor, owner)
}

/** The cached ring of each run, and the step count at which it was last updated. */
const rings = new WeakMap<RunningWorld<ChordState>, { readonly ring: ChordRingTopology; steps: number }>()

/** Returns the current ring. Updates only the nodes that have taken a step since the last check. */
function ringOf(world: RunningWorld<ChordState>): ChordRingTopology {
  const known = rings.get(world)
  if (known === undefined) {
    const ring = ChordRingTopology.of(world)
    rings.set(world, { ring, steps: world.steps })
    return ring
  }
  for (const address of world.touchedSince(known.steps)) {
    known.ring.updateNode(address as DhtId, world.status(address) === 'up', world.state(address) as ChordState)
  }
  known.steps = world.steps
  return known.ring
}
