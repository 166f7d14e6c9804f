import { ALLOCATION_MODULES } from '../../src/protocols/mesos/allocator/modules.ts'
import { runAllocationRound } from '../../src/protocols/mesos/allocator/round.ts'
import { AllocationSorter, type SorterEntry } from '../../src/protocols/mesos/allocator/sorter.ts'
import {
  type AgentResources,
  addResources,
  NO_RESOURCES,
  type Resources,
  sumResources,
} from '../../src/protocols/mesos/resources.ts'
import { compare, type Ratio } from './measure.ts'

const AGENT: Resources = { cpus: 8, mem_gb: 16 }

/** Builds the cluster that both allocators use: agents with free resources, and frameworks with no allocation yet. */
function cluster(
  agents: number,
  frameworks: number,
): { parts: AgentResources[]; claims: SorterEntry[]; total: Resources } {
  const parts = Array.from({ length: agents }, (_, i) => ({ agent: `S${i + 1}`, ...AGENT }))
  const claims = Array.from({ length: frameworks }, (_, i) => ({
    framework: `F${i + 1}`,
    role: '*',
    topRole: '*',
    weight: 1,
    allocated: NO_RESOURCES,
    allocations: 0,
    rank: i,
  }))
  return { parts, claims, total: sumResources(parts) }
}

/** Runs one allocation round as the master does. Returns how many agents each framework received. */
function sorted({ parts, claims, total }: ReturnType<typeof cluster>): Map<string, number> {
  const sorter = new AllocationSorter(ALLOCATION_MODULES.drf, claims, () => 1, total)
  const round = { sorter, agents: parts, free: total, quotas: {}, refuses: () => undefined }
  return new Map(runAllocationRound(round).map(({ framework, parts }) => [framework, parts.length]))
}

/** The baseline: runs the same round by scanning every framework for each agent. */
function scanned({ parts, claims, total }: ReturnType<typeof cluster>): Map<string, number> {
  const { drf } = ALLOCATION_MODULES
  const standing = claims.map(({ framework }) => ({ framework, allocated: NO_RESOURCES, allocations: 0 }))
  const figure = ({ allocated }: { allocated: Resources }) => drf.sortKey(allocated, 1, 0, total)
  for (const part of parts) {
    let least = standing[0] as (typeof standing)[number]
    for (const one of standing) {
      const by = figure(one) - figure(least) || one.allocations - least.allocations
      if (by < 0 || (by === 0 && one.framework < least.framework)) least = one
    }
    least.allocated = addResources(least.allocated, part)
    least.allocations++
  }
  return new Map(standing.map(({ framework, allocations }) => [framework, allocations]))
}

/** Compares the time to allocate the whole cluster with the baseline, in nanoseconds per agent. */
export function compareAllocation(agents: number, frameworks: number): Ratio {
  const world = cluster(agents, frameworks)
  const [ours, theirs] = [sorted(world), scanned(world)]
  for (const [framework, count] of theirs) {
    if (ours.get(framework) !== count) throw new Error(`${framework} gets ${ours.get(framework)} agents, not ${count}`)
  }
  return compare(
    () => void scanned(world),
    () => void sorted(world),
    agents,
    3,
  )
}
