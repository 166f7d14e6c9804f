import { createRecord } from '../../engine/text/collections.ts'
import { formatWithSeparators } from '../../engine/text/plural.ts'

/**
 * The resources that an agent has or a task needs. All amounts and sums are rounded to three decimal places, so they
 * can be compared exactly. For example, 0.1 + 0.2 equals 0.3 here.
 */
export interface Resources {
  readonly cpus: number
  /** Memory in GB. */
  readonly mem_gb: number
  /** The number of GPUs. If `gpus` or `net_mbps` is omitted, it counts as 0 and is not displayed. */
  readonly gpus?: number
  /** Network bandwidth in Mb/s. */
  readonly net_mbps?: number
}

/** The resources of one agent within an offer. */
export interface ResourcesOnAgent extends Resources {
  readonly agent: string
}

/** The contents of an offer: the offered resources of each agent. */
export type OfferedResourceList = readonly ResourcesOnAgent[]

/** The resource kinds in display order: CPU and memory first, then the optional kinds. */
export const RESOURCE_KINDS = ['cpus', 'mem_gb', 'gpus', 'net_mbps'] as const
export type ResourceKind = (typeof RESOURCE_KINDS)[number]
const OPTIONAL_KINDS = ['gpus', 'net_mbps'] as const
export const RESOURCE_LABELS: Readonly<Record<ResourceKind, string>> = {
  cpus: 'CPU',
  mem_gb: 'memory',
  gpus: 'GPU',
  net_mbps: 'network',
}

export const NO_RESOURCES: Resources = { cpus: 0, mem_gb: 0 }

/** The size of the first task that the user adds to a framework. */
export const DEFAULT_TASK_SIZE: Resources = { cpus: 2, mem_gb: 2 }

export const roundToThousandths = (amount: number) => Math.round(amount * 1000) / 1000

export const resourceAmount = (resources: Partial<Resources>, kind: ResourceKind): number => resources[kind] ?? 0

/** Returns the resource kinds for which an amount is given, even if that amount is 0. */
export const resourceKindsOf = (resources: Partial<Resources>): ResourceKind[] =>
  RESOURCE_KINDS.filter((kind) => resources[kind] !== undefined)

/** Returns the resource kinds whose amount is greater than 0. */
export const nonzeroResourceKinds = (resources: Resources): ResourceKind[] =>
  RESOURCE_KINDS.filter((kind) => resourceAmount(resources, kind) > 0)

/** Returns a new object with only those resource amounts that the argument specifies. */
export const copySpecifiedResourceAmounts = (some: Partial<Resources>): Partial<Resources> =>
  createRecord(resourceKindsOf(some), (kind) => some[kind])

const hasOptionalKinds = ({ gpus, net_mbps }: Resources) => gpus !== undefined || net_mbps !== undefined

/** Adds or subtracts the amounts of each optional kind that `a` or `b` has. */
function combineOptionalKinds(a: Resources, b: Resources, sign: 1 | -1): Partial<Resources> {
  const kinds = OPTIONAL_KINDS.filter((kind) => a[kind] !== undefined || b[kind] !== undefined)
  return createRecord(kinds, (kind) => roundToThousandths(resourceAmount(a, kind) + sign * resourceAmount(b, kind)))
}

/** Returns a new object with only the resource amounts of the argument. */
export function copyResources(of: Resources): Resources {
  const { cpus, mem_gb } = of
  return hasOptionalKinds(of) ? { cpus, mem_gb, ...combineOptionalKinds(of, NO_RESOURCES, 1) } : { cpus, mem_gb }
}

/**
 * Returns the resources that a launch needs: the amounts it specifies, with the task's amounts as defaults. Returns
 * undefined if CPU or memory is missing.
 */
export function resourcesNeededForLaunch(
  given: Partial<Resources>,
  task: Resources | undefined,
): Resources | undefined {
  const demand = { ...(task && copyResources(task)), ...copySpecifiedResourceAmounts(given) }
  return demand.cpus === undefined || demand.mem_gb === undefined ? undefined : (demand as Resources)
}

function addOrSubtract(a: Resources, b: Resources, sign: 1 | -1): Resources {
  const cpus = roundToThousandths(a.cpus + sign * b.cpus)
  const mem_gb = roundToThousandths(a.mem_gb + sign * b.mem_gb)
  return hasOptionalKinds(a) || hasOptionalKinds(b)
    ? { cpus, mem_gb, ...combineOptionalKinds(a, b, sign) }
    : { cpus, mem_gb }
}

export const addResources = (a: Resources, b: Resources): Resources => addOrSubtract(a, b, 1)
export const subtractResources = (a: Resources, b: Resources): Resources => addOrSubtract(a, b, -1)

export function sumResources(all: readonly Resources[]): Resources {
  return all.reduce(addResources, NO_RESOURCES)
}

/** Adds up the resources of each agent in a list that may name an agent several times. */
export function sumResourcesByAgent(parts: readonly ResourcesOnAgent[]): Map<string, Resources> {
  const sums = new Map<string, Resources>()
  for (const part of parts) sums.set(part.agent, addResources(sums.get(part.agent) ?? NO_RESOURCES, part))
  return sums
}

/** Converts a map from agent names to resources into a list with one entry for each agent. */
export const toAgentResources = (byAgent: ReadonlyMap<string, Resources>): ResourcesOnAgent[] =>
  [...byAgent].map(([agent, resources]) => ({ agent, ...resources }))

/** Returns the total resources that the offers contain on each agent. */
export const sumOfferedResourcesByAgent = (
  offers: readonly { readonly parts: readonly ResourcesOnAgent[] }[],
): Map<string, Resources> => sumResourcesByAgent(offers.flatMap(({ parts }) => parts))

/** Returns whether `demand` is at most `supply` for every resource kind. */
export function resourcesFit(demand: Resources, supply: Resources): boolean {
  return (
    demand.cpus <= supply.cpus &&
    demand.mem_gb <= supply.mem_gb &&
    (demand.gpus ?? 0) <= (supply.gpus ?? 0) &&
    (demand.net_mbps ?? 0) <= (supply.net_mbps ?? 0)
  )
}

export function resourcesEqual(a: Resources, b: Resources): boolean {
  return resourcesFit(a, b) && resourcesFit(b, a)
}

/**
 * Returns whether the resources are large enough to be offered: at least 0.01 CPU and at least 32 MB. Today's Mesos
 * requires only one of the two minimums. The first version required both, and the lecture's example depends on that
 * (see row M8 of docs/lectures.md).
 */
export function isLargeEnoughToOffer({ cpus, mem_gb }: Resources): boolean {
  return cpus >= 0.01 && mem_gb >= 0.032
}

/** Formats resources as "6 CPU, 4 GB", for labels that have no space for the brackets. */
export function formatResourcesWithoutBrackets(resources: Partial<Resources>): string {
  return resourceKindsOf(resources)
    .map((kind) => formatResourceAmount(kind, resourceAmount(resources, kind)))
    .join(', ')
}

/** Formats resources as "<6 CPU, 4 GB>", the notation of the slides. */
export const formatResources = (resources: Resources): string => `<${formatResourcesWithoutBrackets(resources)}>`

export const RESOURCE_UNITS: Readonly<Record<ResourceKind, string>> = {
  cpus: 'CPU',
  mem_gb: 'GB',
  gpus: 'GPU',
  net_mbps: 'Mb/s',
}

/** Formats the amount of one resource kind: "6 CPU". */
export const formatResourceAmount = (kind: ResourceKind, amount: number): string => `${amount} ${RESOURCE_UNITS[kind]}`

/** Formats an amount as "1 CPU", "8 CPUs" or "1,600 GB". */
export const formatAmountInWords = (kind: ResourceKind, amount: number): string =>
  `${formatWithSeparators(amount)} ${RESOURCE_UNITS[kind]}${(kind === 'cpus' || kind === 'gpus') && amount !== 1 ? 's' : ''}`

/** Formats resources as "8 CPUs, 16 GB", for figures and sentences. */
export const formatResourcesInWords = (resources: Partial<Resources>): string =>
  resourceKindsOf(resources)
    .map((kind) => formatAmountInWords(kind, resourceAmount(resources, kind)))
    .join(', ')

/** Formats a share between 0 and 1 as a percentage: "20%". */
export function formatResourceShare(share: number): string {
  return `${Math.round(share * 100)}%`
}
