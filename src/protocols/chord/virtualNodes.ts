import { RandomStream } from '../../engine/kernel/random.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { createMap } from '../../engine/text/collections.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { generateHashedMachineIds } from '../dht/nameHashing.ts'
import type { ChordConfig } from './config.ts'
import { initialRingIdentifiers } from './initialNodes.ts'

/**
 * Maps each virtual node's identifier to its machine number 0, 1, … (Stoica et al. 2003, section VI-A). Returns an
 * empty map if each machine has one identifier. A hashed identifier belongs to the machine whose name produced it.
 * Evenly or randomly placed identifiers are assigned round robin.
 */
export function mapVirtualNodesToMachines({
  config,
  seed,
}: Pick<Scenario, 'config' | 'seed'>): ReadonlyMap<DhtId, number> {
  const { nodes, virtualNodes, bits } = config as ChordConfig
  if (virtualNodes === 1 || !('count' in nodes)) return new Map()
  if (nodes.placement === 'hash')
    return new Map(
      Array.from(generateHashedMachineIds(nodes.count, virtualNodes, bits), ([machine, id]) => [id, machine]),
    )
  const ids = initialRingIdentifiers({ nodes, virtualNodes, bits }, new RandomStream(seed, 'workload'))
  return createMap(ids, (_, i) => i % nodes.count)
}
