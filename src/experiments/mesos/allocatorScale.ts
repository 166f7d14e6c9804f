import { range } from 'd3-array'
import { RandomStream } from '../../engine/kernel/random.ts'
import { ALLOCATION_MODULES } from '../../protocols/mesos/allocator/modules.ts'
import { runAllocationRound } from '../../protocols/mesos/allocator/round.ts'
import { AllocationSorter, createEmptyFrameworkToRank } from '../../protocols/mesos/allocator/sorter.ts'
import { type ResourcesOnAgent, sumResources } from '../../protocols/mesos/resources.ts'
import { defineLineChart, log10ChartAxis } from '../chartSpecs.ts'
import { defineExperiment } from '../defineExperiment.ts'
import { defineIntegerParameter, SEED_PARAMETER } from '../parameters.ts'

/** The x values of the chart that counts how often the allocator compares two frameworks. */
const FRAMEWORK_COUNTS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000]

/**
 * The x values of the chart that shows the time per allocation round. CS162 slide 53 mentions clusters of up to tens of
 * thousands of agents.
 */
const AGENT_COUNTS = [100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000]
/** The number of frameworks in the chart that shows the time per allocation round. */
const TIMED_FRAMEWORKS = 20
/** A measurement lasts at least this long, because the clock's resolution may be as coarse as 0.1 ms. */
const MIN_MEASUREMENT_ms = 2
/** The timing of an allocation round is repeated for this long, and the fastest measurement is used. */
const TIMING_BUDGET_ms = 40

const ROUND = `${TIMED_FRAMEWORKS} frameworks`
const SORTED = { name: 'frameworks kept in order', label: 'sorted list of frameworks' }
const SCANNED = { name: 'every framework looked at', label: 'scan of all frameworks' }

/** Measures the master's cost for one allocation round as the cluster grows (NSDI 2011, section 6.4: scalability). */
export default defineExperiment({
  name: 'mesos/allocator-scale',
  title: 'Scalability of the allocator',
  summary:
    'Measures how long the master takes to offer all agents to frameworks. Also counts how often the master compares two frameworks to decide which one gets an agent.',
  parameters: [
    defineIntegerParameter('agents', 'Number of agents to allocate in one round.', 2000, 50_000),
    defineIntegerParameter('frameworks', 'Number of frameworks that share the agents.', 200, 1000),
    { ...SEED_PARAMETER, meaning: 'Random seed that determines the sizes of the agents.' },
  ],
  figures: {
    round_ms: 'Time for one allocation round on this computer, in milliseconds. It varies from run to run.',
    comparisons:
      'Number of times the master compares two frameworks to allocate one agent, if it keeps the frameworks in a sorted list.',
    scan: 'Number of times the master would compare two frameworks to allocate one agent, if it checked every framework each time.',
    fewest: 'Smallest number of agents that any framework receives.',
    most: 'Largest number of agents that any framework receives.',
  },
  charts: [
    defineLineChart('Time per allocation round', log10ChartAxis('Number of agents'), log10ChartAxis('Time (ms)'), [
      ROUND,
    ]),
    defineLineChart('Comparisons per agent', log10ChartAxis('Number of frameworks'), log10ChartAxis('Comparisons'), [
      SORTED.name,
      SCANNED.name,
    ]),
  ],
  async run({ agents, frameworks, seed }, yieldControl) {
    const points = AGENT_COUNTS.length + FRAMEWORK_COUNTS.length + 1
    const sorted: [number, number][] = []
    for (const [i, size] of FRAMEWORK_COUNTS.entries()) {
      // A single framework needs no comparisons, and a logarithmic axis cannot show zero.
      if (size > 1) sorted.push([size, runOneAllocationRound(createIdenticalAgents(agents), size).comparisons / agents])
      await yieldControl((i + 1) / points)
    }
    const timed: [number, number][] = []
    // Time the largest size first. Code gets faster as it warms up, so small allocations would otherwise seem slow.
    for (const [i, size] of AGENT_COUNTS.toReversed().entries()) {
      timed.unshift([size, timeAllocation(createRandomAgents(size, seed), TIMED_FRAMEWORKS)])
      await yieldControl((FRAMEWORK_COUNTS.length + i + 1) / points)
    }
    const { comparisons, shares } = runOneAllocationRound(createIdenticalAgents(agents), frameworks)
    return {
      summary: {
        round_ms: timeAllocation(createRandomAgents(agents, seed), frameworks),
        comparisons: comparisons / agents,
        scan: frameworks - 1,
        fewest: shares.length < frameworks ? 0 : Math.min(...shares),
        most: Math.max(...shares),
      },
      series: [
        { name: ROUND, points: timed },
        { ...SORTED, points: sorted },
        { ...SCANNED, points: sorted.map(([size]) => [size, size - 1] as const) },
      ],
    }
  },
})

export const createIdenticalAgents = (count: number): ResourcesOnAgent[] =>
  range(count).map((i) => ({ agent: `S${i + 1}`, cpus: 8, mem_gb: 16 }))

function createRandomAgents(count: number, seed: number): ResourcesOnAgent[] {
  const random = new RandomStream(seed, 'workload')
  return createIdenticalAgents(count).map(({ agent }) => ({
    agent,
    cpus: 4 + random.below(29),
    mem_gb: 8 + random.below(57),
  }))
}

/**
 * Returns the time of one allocation round in milliseconds. It takes the fastest of several measurements to exclude
 * noise.
 */
function timeAllocation(agents: readonly ResourcesOnAgent[], frameworks: number): number {
  const end_ms = performance.now() + TIMING_BUDGET_ms
  let fastest = Number.POSITIVE_INFINITY
  do {
    const start_ms = performance.now()
    let [rounds, elapsed_ms] = [0, 0]
    while (elapsed_ms < MIN_MEASUREMENT_ms) {
      runOneAllocationRound(agents, frameworks)
      rounds++
      elapsed_ms = performance.now() - start_ms
    }
    fastest = Math.min(fastest, elapsed_ms / rounds)
  } while (performance.now() < end_ms)
  return fastest
}

/** Runs one DRF allocation round for frameworks that hold no resources yet. */
export function runOneAllocationRound(
  parts: readonly ResourcesOnAgent[],
  frameworks: number,
): { comparisons: number; shares: readonly number[] } {
  const claims = range(frameworks).map((rank) => createEmptyFrameworkToRank(`F${rank + 1}`, 1, rank))
  const free = sumResources(parts)
  const sorter = new AllocationSorter(ALLOCATION_MODULES.drf, claims, () => 1, free)
  const grants = runAllocationRound({ sorter, agents: parts, free, quotas: {}, skipReason: () => undefined })
  return { comparisons: sorter.comparisons, shares: grants.map(({ parts }) => parts.length) }
}
