import { amountOf, KINDS, type Kind, kindsOf, type Resources } from '../resources.ts'

/** What an operator promises to a role at the top, and the most that it may hold. Kinds that are not named are free. */
export interface Quota {
  readonly guarantee: Partial<Resources>
  readonly limit: Partial<Resources>
}

const NO_QUOTA: Quota = { guarantee: {}, limit: {} }

export const quotaOf = (quotas: Readonly<Record<string, Quota>>, role: string): Quota => quotas[role] ?? NO_QUOTA

/** What is missing of a guarantee, in each kind. */
export function unmet({ guarantee }: Quota, consumed: Resources): Record<Kind, number> {
  return each((kind) => Math.max(0, (guarantee[kind] ?? 0) - amountOf(consumed, kind)))
}

/** How much more a role may hold, in each kind. */
export function leftOfLimit({ limit }: Quota, consumed: Resources): Resources {
  return each((kind) => Math.max(0, (limit[kind] ?? Number.POSITIVE_INFINITY) - amountOf(consumed, kind)))
}

/** In each kind that the first one has, the smallest of the amounts. */
export function least(first: Resources, ...others: readonly Resources[]): Resources {
  const smallest = (kind: Kind) => Math.min(...[first, ...others].map((one) => amountOf(one, kind)))
  return Object.fromEntries(kindsOf(first).map((kind) => [kind, smallest(kind)])) as unknown as Resources
}

export function each(amount: (kind: Kind) => number): Record<Kind, number> {
  const found = { cpus: 0, mem_gb: 0, gpus: 0, net_mbps: 0 }
  for (const kind of KINDS) found[kind] = Math.round(amount(kind) * 1000) / 1000
  return found
}
