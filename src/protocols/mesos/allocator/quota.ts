import { amountOf, KINDS, type Kind, kindsOf, type Resources } from '../resources.ts'

/**
 * The resources guaranteed to a top-level role, and the maximum that it may hold. Omitted kinds are neither guaranteed
 * nor limited.
 */
export interface Quota {
  readonly guarantee: Partial<Resources>
  readonly limit: Partial<Resources>
}

const NO_QUOTA: Quota = { guarantee: {}, limit: {} }

export const quotaOf = (quotas: Readonly<Record<string, Quota>>, role: string): Quota => quotas[role] ?? NO_QUOTA

/** Returns how much of each resource a role still needs to reach its guarantee. */
export function unmet({ guarantee }: Quota, consumed: Resources): Record<Kind, number> {
  return each((kind) => Math.max(0, (guarantee[kind] ?? 0) - amountOf(consumed, kind)))
}

/** Returns how much more of each resource a role may hold before it reaches its limit. */
export function leftOfLimit({ limit }: Quota, consumed: Resources): Resources {
  return each((kind) => Math.max(0, (limit[kind] ?? Number.POSITIVE_INFINITY) - amountOf(consumed, kind)))
}

/** Returns the smallest amount among the arguments, for each resource kind that `first` has. */
export function least(first: Resources, ...others: readonly Resources[]): Resources {
  const smallest = (kind: Kind) => Math.min(...[first, ...others].map((one) => amountOf(one, kind)))
  return Object.fromEntries(kindsOf(first).map((kind) => [kind, smallest(kind)])) as unknown as Resources
}

export function each(amount: (kind: Kind) => number): Record<Kind, number> {
  const found = { cpus: 0, mem_gb: 0, gpus: 0, net_mbps: 0 }
  for (const kind of KINDS) found[kind] = Math.round(amount(kind) * 1000) / 1000
  return found
}
