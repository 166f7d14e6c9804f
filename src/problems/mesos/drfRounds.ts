import { ALLOCATION_MODULES, dominantShare, type FrameworkShare } from '../../protocols/mesos/allocator/modules.ts'
import {
  AllocationSorter,
  createEmptyFrameworkToRank,
  type RankingReason,
} from '../../protocols/mesos/allocator/sorter.ts'
import {
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
  resourcesFit,
  subtractResources,
} from '../../protocols/mesos/resources.ts'
import type { ClusterFramework } from './cluster.ts'

/** A DRF exercise as a problem sheet states it: one pool of resources, and frameworks with more tasks than fit. */
export interface DrfExercise {
  readonly capacity: Resources
  readonly frameworks: readonly ClusterFramework[]
}

/** The resources that each framework holds, and the resources that are still free, between two rounds. */
export interface DrfAllocation {
  /** Each framework's share, in the exercise's order. A share's `allocations` is the framework's number of tasks. */
  readonly shares: readonly FrameworkShare[]
  readonly free: Resources
}

/** One round, in which one framework launches one task. */
export interface DrfRound {
  readonly before: DrfAllocation
  readonly after: DrfAllocation
  readonly picked: string
  /** The frameworks that rank higher than the picked framework, but whose next task does not fit. */
  readonly skipped: readonly string[]
  /**
   * The second-best framework whose task fits. `by` is the criterion by which it lost. Undefined if no other task fits.
   */
  readonly runnerUp: { readonly name: string; readonly by: RankingReason['by'] } | undefined
}

export interface DrfSolution {
  readonly rounds: readonly DrfRound[]
  readonly final: DrfAllocation
  /** False if more tasks would fit after `MAX_DRF_ROUNDS` rounds. */
  readonly isComplete: boolean
}

/** With these limits, the run of an exercise stays below the 2,000 tasks that a scenario may have. */
export const MAX_DRF_ROUNDS = 300
export const MAX_DRF_FRAMEWORKS = 6

/** Allocates one task per round, in the order that the Mesos master's own sorter gives, until no task fits. */
export function solveDrfExercise({ capacity, frameworks }: DrfExercise): DrfSolution {
  const claims = frameworks.map(({ name, weight }, rank) => createEmptyFrameworkToRank(name, weight, rank))
  const sorter = new AllocationSorter(ALLOCATION_MODULES.drf, claims, () => 1, capacity)
  const indexOf = (name: string) => frameworks.findIndex((framework) => framework.name === name)
  const demandOf = (name: string) => (frameworks[indexOf(name)] as ClusterFramework).demand
  const allocationWith = (free: Resources): DrfAllocation => ({
    shares: sorter.shares().sort((a, b) => indexOf(a.framework) - indexOf(b.framework)),
    free,
  })

  const rounds: DrfRound[] = []
  for (;;) {
    const before = rounds.at(-1)?.after ?? allocationWith(capacity)
    const order = [...sorter.order()]
    const [picked, next] = order.filter((name) => resourcesFit(demandOf(name), before.free))
    if (picked === undefined || rounds.length === MAX_DRF_ROUNDS)
      return { rounds, final: before, isComplete: picked === undefined }
    const runnerUp = next === undefined ? undefined : { name: next, by: sorter.precedence(picked, next).by }
    sorter.charge(picked, demandOf(picked))
    const after = allocationWith(subtractResources(before.free, demandOf(picked)))
    rounds.push({ before, after, picked, skipped: order.slice(0, order.indexOf(picked)), runnerUp })
  }
}

export const getDrfShareOfFramework = ({ shares }: DrfAllocation, name: string): FrameworkShare =>
  shares.find(({ framework }) => framework === name) as FrameworkShare

/** Returns the dominant resource: the one of which `amounts` takes the largest share. A tie gives several resources. */
export function dominantResourcesOf(amounts: Resources, capacity: Resources): ResourceKind[] {
  const { dominant } = dominantShare(amounts, capacity)
  return resourceKindsOf(capacity).filter(
    (kind) => dominant - resourceAmount(amounts, kind) / resourceAmount(capacity, kind) < 1e-12,
  )
}

export const hasNonDefaultDrfWeights = ({ shares }: DrfAllocation): boolean => shares.some(({ weight }) => weight !== 1)
