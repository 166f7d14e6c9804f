import { createRecord, minOverItems } from '../../../engine/text/collections.ts'
import {
  RESOURCE_KINDS,
  type ResourceKind,
  type Resources,
  resourceAmount,
  resourceKindsOf,
  roundToThousandths,
} from '../resources.ts'

/**
 * The resources guaranteed to a top-level role, and the maximum that it may hold. Omitted kinds are neither guaranteed
 * nor limited.
 */
export interface RoleQuota {
  readonly guarantee: Partial<Resources>
  readonly limit: Partial<Resources>
}

export const copyRoleQuota = ({ guarantee, limit }: RoleQuota): RoleQuota => ({
  guarantee: { ...guarantee },
  limit: { ...limit },
})

const NO_QUOTA: RoleQuota = { guarantee: {}, limit: {} }

export const quotaOfRole = (quotas: Readonly<Record<string, RoleQuota>>, role: string): RoleQuota =>
  quotas[role] ?? NO_QUOTA

/** Returns how much of each resource a role still needs to reach its guarantee. */
export function resourcesMissingForGuarantee(
  { guarantee }: RoleQuota,
  consumed: Resources,
): Record<ResourceKind, number> {
  return computeForEachResourceKind((kind) => Math.max(0, (guarantee[kind] ?? 0) - resourceAmount(consumed, kind)))
}

/** Returns how much more of each resource a role may hold before it reaches its limit. */
export function resourcesLeftUnderQuotaLimit({ limit }: RoleQuota, consumed: Resources): Resources {
  return computeForEachResourceKind((kind) =>
    Math.max(0, (limit[kind] ?? Number.POSITIVE_INFINITY) - resourceAmount(consumed, kind)),
  )
}

/** Returns the smallest amount among the arguments, for each resource kind that `first` has. */
export function minResources(first: Resources, ...others: readonly Resources[]): Resources {
  const smallest = (kind: ResourceKind) => minOverItems([first, ...others], (item) => resourceAmount(item, kind))
  return createRecord(resourceKindsOf(first), (kind) => smallest(kind)) as unknown as Resources
}

export function computeForEachResourceKind(amount: (kind: ResourceKind) => number): Record<ResourceKind, number> {
  const found = { cpus: 0, mem_gb: 0, gpus: 0, net_mbps: 0 }
  for (const kind of RESOURCE_KINDS) found[kind] = roundToThousandths(amount(kind))
  return found
}
