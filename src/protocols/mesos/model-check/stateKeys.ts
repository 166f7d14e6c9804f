import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { RESOURCE_KINDS, type Resources } from '../resources.ts'
import type { FrameworkState, FrameworkTrackedByMaster, MesosMasterState, MesosNodeState } from '../state.ts'
import { isClusterSteady, type MesosSearchContext, soleMasterState } from './steadyCluster.ts'

// Keys of states in which no message is in flight. Offers and filters get ever higher IDs, but nodes only compare IDs
// for equality. So a key names an open offer by its position and a filter by its contents. The ID of a closed offer
// matters only to a message in flight.

/**
 * A tie between two shares goes to the framework with fewer allocations. A framework that declines offers forever gets
 * an ever larger lead in this count, so a search with unlimited rounds treats all leads from this size on as equal.
 */
export const MAX_ALLOCATION_LEAD = 3

/** Returns a key without the counters that allocation rounds increase, so that unlimited rounds reach finitely many keys. */
export function keyWithoutCounters({ world, otherTimers }: MesosSearchContext): string | undefined {
  // A timeout waits for all work timers, even for the timers of cleared filters, which the key does not show.
  if (otherTimers.some(({ category }) => category === 'timeout')) return undefined
  const nodes = world.addresses.map((address) => world.state(address) as MesosNodeState)
  const openOffers = nodes.flatMap((node) => (node.role === 'master' ? node.offers.map(({ id }) => id) : []))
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
    { ...entry, filters: describeFilters(entry), allocations: rankOfCount(entry, entries, MAX_ALLOCATION_LEAD) },
  ])
  const offers = master.offers.map((offer) => ({ ...withoutHandles(offer), id: 0 }))
  // The lowest count is the lead over a framework that has yet to register.
  const lowestCount = Math.min(MAX_ALLOCATION_LEAD, ...entries.map(({ allocations }) => allocations))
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
 * Returns a shorter key for a steady cluster without further actions. No running task can be lost there, so only its
 * framework, its size and whether it ends still matter. Finished tasks and frameworks that will never want another
 * offer leave no trace, apart from their resources.
 *
 * @param maxLead Larger leads in the number of allocations count as this lead.
 */
export function keyOfSteadyCluster(context: MesosSearchContext, maxLead: number): string | undefined {
  if (context.actions.length > 0 || !isClusterSteady(context)) return undefined
  const { world } = context
  const master = soleMasterState(world)
  const frameworkOf = (name: string) => world.state(name) as FrameworkState
  const names = Object.keys(master.frameworks).sort()
  const entryOf = (name: string) => master.frameworks[name] as FrameworkTrackedByMaster
  const competing = names.filter((name) => !entryOf(name).suppressed || frameworkOf(name).queue.length > 0)
  // Roles compete with the sum of their frameworks' counts, so with several roles every count matters.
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

/** Lists a framework's filters. One filter can cover several agents, and it ends on all of them together. */
function describeFilters({ filters }: FrameworkTrackedByMaster): string[] {
  const byId = new Map<number, string>()
  for (const agent of Object.keys(filters).sort())
    for (const filter of filters[agent] ?? [])
      byId.set(filter.id, `${byId.get(filter.id) ?? ''}${agent} ${describeAmounts(filter)};`)
  return [...byId.values()].sort()
}

/** Returns the framework's lead over the lowest allocation count, with each gap between two counts cut to `maxLead`. */
function rankOfCount(own: FrameworkTrackedByMaster, all: readonly FrameworkTrackedByMaster[], maxLead: number): number {
  if (all.some(({ group }) => group !== own.group)) return own.allocations
  const counts = all.map(({ allocations }) => allocations).filter((count) => count <= own.allocations)
  counts.sort((a, b) => a - b)
  return counts.reduce((sum, count, i) => sum + Math.min(count - (counts[i - 1] ?? count), maxLead), 0)
}
