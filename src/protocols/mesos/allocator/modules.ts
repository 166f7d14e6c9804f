import { formatResourceShare, RESOURCE_KINDS, type ResourceKind, type Resources, resourceAmount } from '../resources.ts'
import type { AllocationModuleName } from '../scenario/config.ts'

/** A framework or a role (a group of frameworks) that competes for the next offer. `figure` is its sort key. */
export interface RankedFrameworkOrRole {
  readonly name: string
  readonly figure: number
  readonly allocations: number
  readonly weight: number
}

/**
 * A framework's share of the cluster. `figure` is its sort key: the framework with the smallest key gets the next
 * offer.
 */
export interface FrameworkShare {
  readonly framework: string
  readonly allocated: Resources
  /** The framework's largest share of any resource, from 0 to 1. `resource` is the kind of that resource. */
  readonly dominant: number
  readonly resource: ResourceKind
  readonly figure: number
  /** The framework's weight among the frameworks of its role. */
  readonly weight: number
  /** The number of allocations so far. An offer with resources on three agents counts as three. */
  readonly allocations: number
  /** The roles that contain the framework, starting at the top level. Roles are compared before their frameworks. */
  readonly roles: readonly RankedFrameworkOrRole[]
}

/**
 * A policy that decides which framework gets the next offer (NSDI 2011, section 3.2.1: the allocation module is
 * pluggable).
 */
export interface AllocationModule {
  /** The name shown on the page. */
  readonly title: string
  /** The pseudocode line that describes this policy in the listing. */
  readonly line: string

  /**
   * Returns the sort key; the smallest key gets the next offer. `rank` is the framework's 0-based index in the
   * scenario's list.
   */
  sortKey(allocated: Resources, weight: number, rank: number, total: Resources): number
  /** Formats a sort key for display: "20%". */
  formatSortKey(sortKey: number): string
}

/** Returns the fraction of one resource in `total` that `part` takes up, or 0 if `total` has none of that resource. */
export const shareOfResource = (part: Resources, total: Resources, kind: ResourceKind): number =>
  resourceAmount(total, kind) === 0 ? 0 : resourceAmount(part, kind) / resourceAmount(total, kind)

export const sumOfResourceShares = (part: Resources, total: Resources): number =>
  RESOURCE_KINDS.reduce((sum, kind) => sum + shareOfResource(part, total, kind), 0)

/** The allocation modules that a scenario can choose. */
export const ALLOCATION_MODULES: Readonly<Record<AllocationModuleName, AllocationModule>> = {
  /** Dominant Resource Fairness, weighted (Ghodsi et al., NSDI 2011, sections 4.1 and 4.3). */
  drf: {
    title: 'dominant share',
    line: 'f = lowest dominant share (DRF)',

    sortKey: (allocated, weight, _rank, total) => roundForComparison(dominantShare(allocated, total).dominant / weight),
    formatSortKey: formatResourceShare,
  },
  /** Fair sharing of CPUs only. Memory is ignored. */
  fair: {
    title: 'CPU share',
    line: 'f = lowest CPU share',

    sortKey: (allocated, weight, _rank, total) =>
      roundForComparison(shareOfResource(allocated, total, 'cpus') / weight),
    formatSortKey: formatResourceShare,
  },
  /** Asset fairness (Ghodsi et al., NSDI 2011, section 5.1). A framework can get less than in an equal partition. */
  sum: {
    title: 'sum of shares',
    line: 'f = lowest sum of shares',

    sortKey: (allocated, weight, _rank, total) => roundForComparison(sumOfResourceShares(allocated, total) / weight),
    formatSortKey: formatResourceShare,
  },
  /** A fixed order, given by the scenario's list of frameworks. */
  priority: {
    title: 'strict priority',
    line: 'f = highest priority',

    sortKey: (_allocated, _weight, rank) => rank,
    formatSortKey: (sortKey) => `rank ${sortKey + 1}`,
  },
}

/** Rounds away floating-point error, so that equal shares such as 4/18 and 2/9 compare as equal. */
const roundForComparison = (sortKey: number) => Math.round(sortKey * 1e9) / 1e9

/**
 * Returns the dominant share: the largest fraction of any one resource in `total` that `allocated` takes up. If two
 * resources tie, the first in `RESOURCE_KINDS` is returned.
 */
export function dominantShare(allocated: Resources, total: Resources): { dominant: number; resource: ResourceKind } {
  let resource: ResourceKind = 'cpus'
  let dominant = shareOfResource(allocated, total, resource)
  for (const kind of RESOURCE_KINDS) {
    const share = shareOfResource(allocated, total, kind)
    if (share > dominant) [resource, dominant] = [kind, share]
  }
  return { dominant, resource }
}
