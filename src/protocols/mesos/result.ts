import type { Microseconds } from '../../engine/kernel/time.ts'
import type { UserOperation, World } from '../../engine/kernel/world.ts'
import { dominantShare } from './allocator/modules.ts'
import { bookOf } from './leader.ts'
import { clusterTotal } from './master/book.ts'
import { amountOf, amounts, KINDS, type Kind, kindsOf, NOTHING, type Resources, sum } from './resources.ts'
import type { Attempt, MasterState, MesosState } from './state.ts'

// Roles cannot read the clock, so all times in the result come from operations. An operation spans an offer from
// creation to outcome, a task from start to end, or an agent from registration to loss.

/** The subject of an operation: an offer, a task attempt or an agent's membership. */
export type Description =
  | {
      readonly of: 'offer'
      readonly framework: string
      readonly resources: Readonly<Record<string, Resources>>
    }
  | ({ readonly of: 'task'; readonly agent: string; readonly session: number } & Attempt & Resources)
  | { readonly of: 'agent'; readonly agent: string; readonly session: number; readonly total: Resources }

type Described<D> = Omit<UserOperation, 'description'> & { readonly description: D }

function operationsOf<K extends Description['of']>(
  world: World<MesosState>,
  of: K,
): Described<Extract<Description, { of: K }>>[] {
  const all = world.operations as readonly Described<Description>[]
  return all.filter((operation) => operation.description.of === of) as Described<Extract<Description, { of: K }>>[]
}

/** Returns the result that the command line prints. The fields are documented in docs/mesos.md. */
export function result(world: World<MesosState>): Record<string, unknown> {
  const master = bookOf(world)
  // Only the current leader's offers are open. Unanswered offers of earlier leaders count as rescinded.
  const open = new Set(master.offers.map(({ operation }) => operation))
  return {
    offers: operationsOf(world, 'offer').map(({ id, description, invoked_us, result: answer }) => ({
      time_us: invoked_us,
      framework: description.framework,
      resources: description.resources,
      outcome: (answer as { outcome: string } | undefined)?.outcome ?? (open.has(id) ? 'open' : 'rescinded'),
    })),
    tasks: taskRows(world),
    agents: agentRows(world, master),
    shares: sharesOf(master),
    utilization: utilization(world),
  }
}

function taskRows(world: World<MesosState>) {
  const runs = new Map<string, Described<Extract<Description, { of: 'task' }>>>()
  const key = ({ framework, task, attempt }: Attempt) => JSON.stringify([framework, task, attempt])
  for (const operation of operationsOf(world, 'task')) runs.set(key(operation.description), operation)
  return world.addresses.flatMap((address) => {
    const state = world.state(address)
    if (state?.role !== 'framework') return []
    const framework = String(address)
    return Object.entries(state.tasks).map(([task, { job, agent, prefers, attempt, ...one }]) => {
      const run = runs.get(key({ framework, task, attempt }))
      return {
        framework,
        task,
        job,
        agent,
        ...amounts(one),
        state: one.state,
        started_us: run?.invoked_us ?? null,
        ended_us: run?.returned_us ?? null,
        // Null if the task prefers no agent or has not been placed, because it is then neither local nor remote.
        local: prefers.length === 0 || agent === null ? null : prefers.includes(agent),
      }
    })
  })
}

function agentRows(world: World<MesosState>, master: MasterState) {
  return world.addresses.flatMap((address) => {
    const state = world.state(address)
    if (state?.role !== 'agent') return []
    const name = String(address)
    const entry = master.agents[name]
    const { allocated, offered, free } = entry ?? { allocated: NOTHING, offered: NOTHING, free: NOTHING }
    const standing = world.status(address) === 'up' ? (entry?.state ?? 'unregistered') : 'down'
    return [
      {
        name,
        total: state.total,
        allocated,
        offered,
        free,
        state: standing,
        executors: Object.keys(state.executors),
      },
    ]
  })
}

/**
 * Returns each framework's dominant share, computed from the resources allocated to its tasks (NSDI 2011, DRF, section
 * 4.1).
 */
export function sharesOf(master: MasterState): Record<string, { dominant: number; resource: Kind }> {
  const total = clusterTotal(master)
  return Object.fromEntries(
    Object.entries(master.frameworks).map(([name, { allocated }]) => [name, dominantShare(allocated, total)]),
  )
}

/**
 * Returns the fraction of each resource that tasks used, averaged over the run: the time integral of the resources in
 * use, divided by the time integral of the registered agents' capacity. The fraction is 0 if there was no capacity.
 */
function utilization(world: World<MesosState>): Partial<Record<Kind, number>> {
  const memberships = operationsOf(world, 'agent')
  const leftAt = new Map(
    memberships.map(({ description: { agent, session }, returned_us }) => [`${agent} ${session}`, returned_us]),
  )
  const used = { cpus: 0, mem_gb: 0, gpus: 0, net_mbps: 0 }
  const had = { ...used }
  const add = (to: Record<Kind, number>, amount: Resources, from_us: Microseconds, to_us: Microseconds) => {
    for (const kind of KINDS) to[kind] += amountOf(amount, kind) * (to_us - from_us)
  }
  for (const { description, invoked_us, returned_us } of memberships) {
    add(had, description.total, invoked_us, returned_us ?? world.now_us)
  }
  for (const { description, invoked_us, returned_us } of operationsOf(world, 'task')) {
    const { agent, session } = description
    const end_us = Math.min(returned_us ?? world.now_us, leftAt.get(`${agent} ${session}`) ?? world.now_us)
    add(used, description, invoked_us, Math.max(invoked_us, end_us))
  }
  const share = (kind: Kind) => (had[kind] === 0 ? 0 : Math.round((used[kind] / had[kind]) * 1e6) / 1e6)
  const kinds = kindsOf(sum(memberships.map(({ description }) => description.total)))
  return Object.fromEntries(kinds.map((kind) => [kind, share(kind)]))
}
