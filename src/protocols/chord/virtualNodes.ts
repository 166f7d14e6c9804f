import { RandomStream } from '../../engine/kernel/random.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import type { DhtId } from '../dht/identifiers.ts'
import { generateHashedMachineIds } from '../dht/nameHashing.ts'
import type { ChordConfig } from './config.ts'
import { initialRingIdentifiers } from './initialNodes.ts'

/**
 * Maps each virtual node's identifier to its machine number 0, 1, … (Stoica et al. 2003, section VI-A). Returns an
 * empty map if each machine has one identifier. A hashed identifier belongs to the machine whose name produced it.
 * Evenly or randomly placed identifiers are assigned round robin.
 */
export function machinesOfVirtualNodes({
  config,
  seed,
}: Pick<Scenario, 'config' | 'seed'>): ReadonlyMap<DhtId, number> {
  const { nodes, virtualNodes, bits } = config as ChordConfig
  const machines = new Map<DhtId, number>()
  if (virtualNodes === 1 || !('count' in nodes)) return machines
  const { count, placement } = nodes
  if (placement === 'hash') {
    for (const [machine, id] of generateHashedMachineIds(count, virtualNodes, bits)) machines.set(id, machine)
    return machines
  }
  initialRingIdentifiers(config as ChordConfig, new RandomStream(seed, 'workload')).forEach((id, i) => {
    machines.set(id, i % count)
  })
  return machines
}
