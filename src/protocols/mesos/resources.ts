/**
 * The resources that an agent has or a task needs. Amounts are multiples of 1/1000, and every sum is rounded to that
 * precision, so amounts can be compared exactly and rounding errors do not accumulate (0.1 + 0.2 is 0.3 here).
 */
export interface Resources {
  readonly cpus: number
  /** Memory in GB. */
  readonly mem_gb: number
  /** Optional, like `net_mbps`. An omitted kind counts as 0 and is not displayed. */
  readonly gpus?: number
  /** Network bandwidth in Mb/s. */
  readonly net_mbps?: number
}

/** The resources of one agent within an offer. */
export interface Part extends Resources {
  readonly agent: string
}

/** The resource kinds in display order: CPU and memory first, then the optional kinds. */
export const KINDS = ['cpus', 'mem_gb', 'gpus', 'net_mbps'] as const
export type Kind = (typeof KINDS)[number]
const RARE = ['gpus', 'net_mbps'] as const
export const KIND_WORDS: Readonly<Record<Kind, string>> = {
  cpus: 'CPU',
  mem_gb: 'memory',
  gpus: 'GPU',
  net_mbps: 'network',
}

export const NOTHING: Resources = { cpus: 0, mem_gb: 0 }

const exact = (amount: number) => Math.round(amount * 1000) / 1000

export const amountOf = (resources: Partial<Resources>, kind: Kind): number => resources[kind] ?? 0

/** Returns the kinds that are present. CPU and memory always are. */
export const kindsOf = (resources: Resources): Kind[] => KINDS.filter((kind) => resources[kind] !== undefined)

const hasRare = ({ gpus, net_mbps }: Resources) => gpus !== undefined || net_mbps !== undefined

/** Combines the amounts of each optional kind that `a` or `b` has. */
function rare(a: Resources, b: Resources, together: (x: number, y: number) => number): Partial<Resources> {
  const kinds = RARE.filter((kind) => a[kind] !== undefined || b[kind] !== undefined)
  return Object.fromEntries(kinds.map((kind) => [kind, exact(together(amountOf(a, kind), amountOf(b, kind)))]))
}

/** Returns a new object with only the resource amounts of the argument. */
export function amounts(of: Resources): Resources {
  const { cpus, mem_gb } = of
  return hasRare(of) ? { cpus, mem_gb, ...rare(of, NOTHING, (x) => x) } : { cpus, mem_gb }
}

/**
 * Returns the resources that a launch needs: the amounts it specifies, with the task's amounts as defaults. Returns
 * undefined if CPU or memory is missing.
 */
export function demandOf(given: Partial<Resources>, task: Resources | undefined): Resources | undefined {
  const said = KINDS.filter((kind) => given[kind] !== undefined).map((kind) => [kind, given[kind]])
  const demand: Partial<Resources> = { ...(task && amounts(task)), ...Object.fromEntries(said) }
  return demand.cpus === undefined || demand.mem_gb === undefined ? undefined : (demand as Resources)
}

export function plus(a: Resources, b: Resources): Resources {
  const common = { cpus: exact(a.cpus + b.cpus), mem_gb: exact(a.mem_gb + b.mem_gb) }
  return hasRare(a) || hasRare(b) ? { ...common, ...rare(a, b, (x, y) => x + y) } : common
}

export function minus(a: Resources, b: Resources): Resources {
  const common = { cpus: exact(a.cpus - b.cpus), mem_gb: exact(a.mem_gb - b.mem_gb) }
  return hasRare(a) || hasRare(b) ? { ...common, ...rare(a, b, (x, y) => x - y) } : common
}

export function sum(all: readonly Resources[]): Resources {
  return all.reduce(plus, NOTHING)
}

/** Returns whether `demand` is at most `supply` for every resource kind. */
export function fits(demand: Resources, supply: Resources): boolean {
  return (
    demand.cpus <= supply.cpus &&
    demand.mem_gb <= supply.mem_gb &&
    (demand.gpus ?? 0) <= (supply.gpus ?? 0) &&
    (demand.net_mbps ?? 0) <= (supply.net_mbps ?? 0)
  )
}

export function same(a: Resources, b: Resources): boolean {
  return fits(a, b) && fits(b, a)
}

/**
 * Returns whether the resources are large enough to be offered: at least 0.01 CPU and 32 MB. Current Mesos requires
 * only one of the two. Its first allocator required both, and row M8 of the lecture depends on that.
 */
export function usable({ cpus, mem_gb }: Resources): boolean {
  return cpus >= 0.01 && mem_gb >= 0.032
}

/** Formats resources as "6 CPU, 4 GB", for labels that have no space for the brackets. */
export function formatAmounts(resources: Resources): string {
  return kindsOf(resources)
    .map((kind) => kindWords(kind, amountOf(resources, kind)))
    .join(', ')
}

/** Formats resources as "<6 CPU, 4 GB>", the notation of the slides. */
export const words = (resources: Resources): string => `<${formatAmounts(resources)}>`

export const UNITS: Readonly<Record<Kind, string>> = {
  cpus: 'CPU',
  mem_gb: 'GB',
  gpus: 'GPU',
  net_mbps: 'Mb/s',
}

/** Formats the amount of one resource kind: "6 CPU". */
export const kindWords = (kind: Kind, amount: number): string => `${amount} ${UNITS[kind]}`

/** Formats a share between 0 and 1 as a percentage: "20%". */
export function percent(share: number): string {
  return `${Math.round(share * 100)}%`
}
