import { ALLOCATION_MODULES } from '../../src/protocols/mesos/allocator/modules.ts'
import { runAllocationRound } from '../../src/protocols/mesos/allocator/round.ts'
import { AllocationSorter, type FrameworkToRank } from '../../src/protocols/mesos/allocator/sorter.ts'
import {
  addResources,
  NO_RESOURCES,
  type Resources,
  type ResourcesOnAgent,
  sumResources,
} from '../../src/protocols/mesos/resources.ts'
import { compareWithBaseline, type Ratio } from './measure.ts'

const AGENT: Resources = { cpus: 8, mem_gb: 16 }

/** Builds the cluster that both allocators use: agents with free resources, and frameworks with no allocation yet. */
function cluster(
  agents: number,
  frameworks: number,
): { parts: ResourcesOnAgent[]; claims: FrameworkToRank[]; total: Resources } {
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
function allocateWithSorter({ parts, claims, total }: ReturnType<typeof cluster>): Map<string, number> {
  const sorter = new AllocationSorter(ALLOCATION_MODULES.drf, claims, () => 1, total)
  const round = { sorter, agents: parts, free: total, quotas: {}, skipReason: () => undefined }
  return new Map(runAllocationRound(round).map(({ framework, parts }) => [framework, parts.length]))
}

/** The baseline: runs the same round by scanning every framework for each agent. */
function allocateByScanning({ parts, claims, total }: ReturnType<typeof cluster>): Map<string, number> {
  const { drf } = ALLOCATION_MODULES
  const shares = claims.map(({ framework }) => ({ framework, allocated: NO_RESOURCES, allocations: 0 }))
  const shareOf = ({ allocated }: { allocated: Resources }) => drf.sortKey(allocated, 1, 0, total)
  for (const part of parts) {
    let least = shares[0] as (typeof shares)[number]
    for (const one of shares) {
      const by = shareOf(one) - shareOf(least) || one.allocations - least.allocations
      if (by < 0 || (by === 0 && one.framework < least.framework)) least = one
    }
    least.allocated = addResources(least.allocated, part)
    least.allocations++
  }
  return new Map(shares.map(({ framework, allocations }) => [framework, allocations]))
}

/** Compares the time to allocate the whole cluster with the baseline, in nanoseconds per agent. */
export function compareAllocation(agents: number, frameworks: number): Ratio {
  const world = cluster(agents, frameworks)
  const [ours, theirs] = [allocateWithSorter(world), allocateByScanning(world)]
  for (const [framework, count] of theirs) {
    if (ours.get(framework) !== count) throw new Error(`${framework} gets ${ours.get(framework)} agents, not ${count}`)
  }
  return compareWithBaseline(
    () => void allocateByScanning(world),
    () => void allocateWithSorter(world),
    agents,
    3,
  )
}
