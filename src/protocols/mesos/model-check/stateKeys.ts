import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { compareNumbers, idsOfItems, minOverItems } from '../../../engine/text/collections.ts'
import { sumOverItems } from '../../collections.ts'
import { initialLeadingMasterState } from '../leader.ts'
import { RESOURCE_KINDS, type Resources } from '../resources.ts'
import type { FrameworkState, FrameworkTrackedByMaster, MesosMasterState, MesosNodeState } from '../state.ts'
import { frameworkStateOf } from '../world.ts'
import { doAllNodesAgreeWithMaster, type MesosModelCheckContext } from './steadyCluster.ts'

// The model checker treats two states as equal if they have the same key. This file computes the keys of states in
// which no message is in flight. The IDs of offers and filters grow forever, so a key leaves them out: it identifies
// an open offer by its position in the master's list, and a filter by its contents.

/**
 * The largest difference between two frameworks' allocation counts that the search distinguishes. The counts are part
 * of the state, because they break ties between equal shares. Their difference can grow forever, so it is capped at
 * this value to keep the number of states finite.
 */
export const MAX_ALLOCATION_LEAD_IN_STATE_KEY = 3

/**
 * Returns a key that identifies a state, ignoring the counters that grow with each allocation round. Otherwise every
 * round would create a new state, and a search with unlimited rounds would never end.
 */
export function stateKeyIgnoringRoundCounters({ world, otherTimers }: MesosModelCheckContext): string | undefined {
  // A cleared filter leaves its timer running, and the key ignores such timers. But they affect when a pending timeout
  // can fire. So two states with a pending timeout could have the same key and still behave differently.
  if (otherTimers.some(({ category }) => category === 'timeout')) return undefined
  const nodes = world.addresses.map((address) => world.state(address) as MesosNodeState)
  const openOffers = nodes.flatMap((node) => (node.role === 'master' ? idsOfItems(node.offers) : []))
  const described = nodes.map((node) => {
    if (node.role === 'agent') return { ...node, tasks: node.tasks.map(withoutHandles) }
    return node.role === 'master' ? masterWithoutCounters(node) : frameworkWithoutCounters(node, openOffers)
  })
  return toCanonicalJson([world.addresses.map((address) => [address, world.status(address)]), described])
}

const withoutHandles = (value: { readonly timer: number | null }): object => ({
  ...value,
  operation: 0,
  timer: value.timer !== null,
})

function masterWithoutCounters(master: MesosMasterState): unknown {
  const entries = Object.values(master.frameworks)
  const frameworks = Object.entries(master.frameworks).map(([name, entry]) => [
    name,
    {
      ...entry,
      filters: describeFilters(entry),
      allocations: rankOfCount(entry, entries, MAX_ALLOCATION_LEAD_IN_STATE_KEY),
    },
  ])
  const offers = master.offers.map((offer) => ({ ...withoutHandles(offer), id: 0 }))
  // A framework that registers later starts with 0 allocations, so the lowest number of allocations matters too.
  const lowestCount = minOverItems(entries, ({ allocations }) => allocations, MAX_ALLOCATION_LEAD_IN_STATE_KEY)
  return { ...master, frameworks, lowestCount, offers, nextId: 0, calls: 0 }
}

function frameworkWithoutCounters(framework: FrameworkState, openOffers: readonly number[]): unknown {
  const positionOf = (offer: number | null) => openOffers.indexOf(offer as number)
  const isOpen = (offer: number) => openOffers.includes(offer)
  return {
    ...framework,
    tasks: Object.entries(framework.tasks).map(([name, task]) => [name, { ...task, offer: positionOf(task.offer) }]),
    offers: framework.offers.map(({ id, parts, thought }) => [positionOf(id), parts, thought !== undefined]),
    seen: framework.seen.filter(isOpen).map(positionOf),
    answers: framework.answers
      .filter(({ offers }) => offers.some(isOpen))
      .map((answer) => ({ ...answer, offers: answer.offers.map(positionOf) })),
  }
}

/**
 * Returns a shorter key for a state in which all nodes agree with the master and no user action remains. No task can be
 * lost in such a state. So the key needs only each running task's framework, its size and whether it ends, and it omits
 * finished tasks.
 *
 * @param maxLead Larger differences between two frameworks' numbers of allocations are treated as this difference.
 */
export function stateKeyIfNodesAgreeWithMaster(context: MesosModelCheckContext, maxLead: number): string | undefined {
  if (context.actions.length > 0 || !doAllNodesAgreeWithMaster(context)) return undefined
  const { world } = context
  const master = initialLeadingMasterState(world)
  const frameworkOf = (name: string) => frameworkStateOf(world, name)
  const names = Object.keys(master.frameworks).sort()
  const entryOf = (name: string) => master.frameworks[name] as FrameworkTrackedByMaster
  const competing = names.filter((name) => !entryOf(name).suppressed || frameworkOf(name).queue.length > 0)
  // A tie between roles is broken by the sum of their frameworks' allocations, so with several roles the key needs the
  // exact numbers.
  const isOneRole = new Set(names.map((name) => entryOf(name).group)).size === 1
  const describeCount = (name: string) => {
    if (!isOneRole) return entryOf(name).allocations
    const isRead = master.allocator !== 'priority' && competing.includes(name)
    return isRead ? rankOfCount(entryOf(name), competing.map(entryOf), maxLead) : 0
  }
  const agents = Object.entries(master.agents).map(([name, { tasks, free, offered }]) => [
    name,
    describeAmounts(free),
    describeAmounts(offered),
    tasks.map((task) => `${task.framework} ${describeAmounts(task)} ${task.duration_us === null}`).sort(),
  ])
  const frameworks = names.map((name) => {
    const { queue, waits, suppressed, suppresses, refuse_us, tasks } = frameworkOf(name)
    return [
      [name, suppressed, suppresses, refuse_us, describeAmounts(entryOf(name).offered), describeCount(name)],
      queue.map((task) => [task, describeAmounts(tasks[task] as Resources)]),
      Object.values(tasks).some(({ state }) => state === 'failed'),
      Object.entries(waits).map(([job, { timer }]) => [job, timer === null]),
      describeFilters(entryOf(name)),
    ]
  })
  const offers = master.offers.map(({ framework, parts }) => [framework, parts])
  return JSON.stringify([agents, frameworks, offers, master.order, master.registry.weights])
}

const describeAmounts = (resources: Resources): string => RESOURCE_KINDS.map((kind) => resources[kind] ?? 0).join()

/**
 * Returns one string for each of a framework's offer filters. A filter can cover several agents and expires on all of
 * them at once, so the per-agent entries are grouped by filter ID.
 */
function describeFilters({ filters }: FrameworkTrackedByMaster): string[] {
  const byId = new Map<number, string>()
  for (const agent of Object.keys(filters).sort())
    for (const filter of filters[agent] ?? [])
      byId.set(filter.id, `${byId.get(filter.id) ?? ''}${agent} ${describeAmounts(filter)};`)
  return [...byId.values()].sort()
}

/**
 * Returns how many more allocations the framework has than the framework with the fewest. The counts are sorted, and
 * each gap between them is capped at `maxLead`. With a `maxLead` of 3, the counts 1, 2 and 9 give 0, 1 and 4.
 */
function rankOfCount(own: FrameworkTrackedByMaster, all: readonly FrameworkTrackedByMaster[], maxLead: number): number {
  if (all.some(({ group }) => group !== own.group)) return own.allocations
  const counts = all.map(({ allocations }) => allocations).filter((count) => count <= own.allocations)
  counts.sort(compareNumbers)
  return sumOverItems(counts, (count, i) => Math.min(count - (counts[i - 1] ?? count), maxLead))
}
