import { RandomStream } from '../../engine/kernel/random.ts'
import type { World } from '../../engine/kernel/world.ts'
import { createMap } from '../../engine/text/collections.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { findKeyOwner } from '../dht/identifiers.ts'
import { liveDhtNodes } from '../dht/liveNodes.ts'
import { generateHashedMachineIds } from '../dht/nameHashing.ts'
import type { ChordScenario } from './config.ts'
import { initialRingIdentifiers } from './initialNodes.ts'
import type { ChordState } from './messages.ts'

/**
 * Maps each virtual node's identifier to its machine number 0, 1, … (Stoica et al. 2003, section VI-A). Returns an
 * empty map if each machine has one identifier. A hashed identifier belongs to the machine whose name produced it.
 * Evenly or randomly placed identifiers are assigned round robin.
 */
export function mapVirtualNodesToMachines({
  config,
  seed,
}: Pick<ChordScenario, 'config' | 'seed'>): ReadonlyMap<DhtId, number> {
  const { nodes, virtualNodes, bits } = config
  if (virtualNodes === 1 || !('count' in nodes)) return new Map()
  if (nodes.placement === 'hash')
    return new Map(
      Array.from(generateHashedMachineIds(nodes.count, virtualNodes, bits), ([machine, id]) => [id, machine]),
    )
  const ids = initialRingIdentifiers({ nodes, virtualNodes, bits }, new RandomStream(seed, 'workload'))
  return createMap(ids, (_, i) => i % nodes.count)
}

/** Returns the number of stored keys that each live node owns. */
export function countOwnedKeys(world: World<ChordState>): Map<DhtId, number> {
  const live = liveDhtNodes(world)
  const keys = new Set(live.flatMap((id) => Object.keys(world.state(id)?.keys ?? {})))
  const counts = new Map<DhtId, number>()
  for (const key of keys) {
    const owner = findKeyOwner(Number(key), live) as DhtId
    counts.set(owner, (counts.get(owner) ?? 0) + 1)
  }
  return counts
}
