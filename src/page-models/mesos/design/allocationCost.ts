import { createIdenticalAgents, runOneAllocationRound } from '../../../experiments/mesos/allocatorScale.ts'

/** The cluster sizes to measure. CS162 slide 53 says that Mesos must scale to tens of thousands of nodes. */
const NODE_COUNTS = [1000, 10_000, 20_000, 30_000, 50_000]
export const SCALABILITY_FIGURE_FRAMEWORK_COUNT = 20

export interface FrameworkComparisonsPerRound {
  readonly nodes: number
  /** How often the master compares two frameworks while it offers every node once. */
  readonly comparisons: number
  readonly perNode: number
}

let costs: readonly FrameworkComparisonsPerRound[] | undefined

/**
 * Runs the master's allocator on clusters of several sizes. It counts comparisons instead of measuring time, so every
 * computer gets the same result.
 */
export function countFrameworkComparisonsPerRound(): readonly FrameworkComparisonsPerRound[] {
  costs ??= NODE_COUNTS.map((nodes) => {
    const { comparisons } = runOneAllocationRound(createIdenticalAgents(nodes), SCALABILITY_FIGURE_FRAMEWORK_COUNT)
    return { nodes, comparisons, perNode: comparisons / nodes }
  })
  return costs
}
