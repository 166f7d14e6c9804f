import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { groupMembershipsOfNodes } from '../../../engine/network/partition.ts'
import type { DhtId } from '../../dht/identifiers.ts'
import type { ChordState } from '../messages.ts'
import { analyzeChordRing, type ChordRingAnalysis } from './ringSurvey.ts'

const restrictWorld = (world: World<ChordState>, addresses: readonly Address[]): World<ChordState> => ({
  config: world.config,
  now_us: world.now_us,
  addresses: addresses.filter((id) => world.status(id) !== undefined),
  operations: [],
  networkPartition: undefined,
  state: (id) => world.state(id),
  status: (id) => world.status(id),
  messagesInFlight: () => [],
})

/** Analyzes each side of a network partition as if the other nodes had crashed. Without a partition, there is one side. */
export function analyzePartitionSides(world: World<ChordState>): ChordRingAnalysis[] {
  const partition = world.networkPartition
  if (partition === undefined) return [analyzeChordRing(world)]
  const isolated = world.addresses.filter((id) => !groupMembershipsOfNodes(partition).has(id))
  return [...partition, ...isolated.map((id) => [id])]
    .map((side) => analyzeChordRing(restrictWorld(world, side)))
    .filter(({ live }) => live.length > 0)
}

export const findSideOfNode = (sides: readonly ChordRingAnalysis[], id: DhtId): ChordRingAnalysis | undefined =>
  sides.find(({ states }) => states.has(id))

/** Returns a node of the largest ring to which a node's successors do not lead. The node can join that ring through it. */
export function findContactInOtherRing({ cycles, best }: ChordRingAnalysis, id: DhtId): DhtId | undefined {
  const reached = new Set<DhtId>()
  for (let at: DhtId | null | undefined = id; at != null && !reached.has(at); at = best.get(at)) reached.add(at)
  const others = cycles.filter(([first]) => !reached.has(first as DhtId))
  return others.toSorted((a, b) => b.length - a.length)[0]?.[0]
}
