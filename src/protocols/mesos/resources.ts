/**
 * What an agent has and a task takes. Amounts are multiples of 1/1000; every sum is rounded to that, so equal
 * amounts are equal numbers and nothing drifts (0.1 + 0.2 is 0.3 here).
 */
export interface Resources {
  readonly cpus: number
  /** Gigabytes. */
  readonly mem_gb: number
  /** Not every cluster has these. Where they are left out there are none, and nobody speaks of them. */
  readonly gpus?: number
  /** Megabits a second of the network. */
  readonly net_mbps?: number
}

/** What an offer holds of one agent. */
export interface Part extends Resources {
  readonly agent: string
}

/** The kinds of resources, in the order in which they are written: <CPU, memory>, then those that are rare. */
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

/** The kinds that are spoken of: CPU and memory always. */
export const kindsOf = (resources: Resources): Kind[] => KINDS.filter((kind) => resources[kind] !== undefined)

const hasRare = ({ gpus, net_mbps }: Resources) => gpus !== undefined || net_mbps !== undefined

/** The rare kinds that one of two has, put together. */
function rare(a: Resources, b: Resources, together: (x: number, y: number) => number): Partial<Resources> {
  const kinds = RARE.filter((kind) => a[kind] !== undefined || b[kind] !== undefined)
  return Object.fromEntries(kinds.map((kind) => [kind, exact(together(amountOf(a, kind), amountOf(b, kind)))]))
}

/** Just the amounts of something that has them, as a value of its own. */
export function amounts(of: Resources): Resources {
  const { cpus, mem_gb } = of
  return hasRare(of) ? { cpus, mem_gb, ...rare(of, NOTHING, (x) => x) } : { cpus, mem_gb }
}

/** What a launch takes: the amounts that it says itself, else those of its task. Undefined: some are missing. */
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

/** Whether `demand` is no more than `supply`, in each kind. */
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
 * Whether it is offered at all: a hundredth of a CPU and 32 MB at least. Mesos asks for one of them by now; its first
 * allocator asked for both, and row M8 of the lecture depends on it.
 */
export function usable({ cpus, mem_gb }: Resources): boolean {
  return cpus >= 0.01 && mem_gb >= 0.032
}

/** "6 CPU, 4 GB", for labels that have no space for the brackets. */
export function formatAmounts(resources: Resources): string {
  return kindsOf(resources)
    .map((kind) => kindWords(kind, amountOf(resources, kind)))
    .join(', ')
}

/** "<6 CPU, 4 GB>", the notation of the slides. */
export const words = (resources: Resources): string => `<${formatAmounts(resources)}>`

export const UNITS: Readonly<Record<Kind, string>> = {
  cpus: 'CPU',
  mem_gb: 'GB',
  gpus: 'GPU',
  net_mbps: 'Mb/s',
}

/** One kind of it: "6 CPU". */
export const kindWords = (kind: Kind, amount: number): string => `${amount} ${UNITS[kind]}`

/** A share of the whole as a percentage: "20%". */
export function percent(share: number): string {
  return `${Math.round(share * 100)}%`
}
