import type { World } from '../../engine/kernel/world.ts'
import { bookOf } from './leader.ts'
import { isLocking } from './master/book.ts'
import { fits, NOTHING, plus, type Resources, same, sum } from './resources.ts'
import type { AgentEntry, AgentState, Attempt, FrameworkState, MasterState, MesosState } from './state.ts'

/** The names of the nodes that violate each invariant. */
export interface Standings {
  /**
   * Whether the master has any agent; `hasTasks` says whether any framework has a task. Without them, the invariants
   * are vacuous.
   */
  readonly hasAgents: boolean
  readonly hasTasks: boolean
  /** Live agents whose tasks use more than the agent's capacity. */
  readonly overloaded: ReadonlySet<string>
  /** Agents whose allocated, offered and free resources at the master do not add up. */
  readonly unbalanced: ReadonlySet<string>
  /** Agents whose allocated and offered resources together exceed their capacity. */
  readonly offeredTwice: ReadonlySet<string>
  /** Agents whose running tasks differ from the tasks that the master has recorded. */
  readonly outOfSync: ReadonlySet<string>
  /** Live frameworks that have tasks that have never run. */
  readonly waiting: ReadonlySet<string>
}

/**
 * Returns the total resources in open offers, by agent. The map is empty with shared state, where offers do not lock
 * resources.
 */
export function offeredOf(master: MasterState): Map<string, Resources> {
  const offered = new Map<string, Resources>()
  if (!isLocking(master)) return offered
  for (const { parts } of master.offers) {
    for (const { agent, ...part } of parts) offered.set(agent, plus(offered.get(agent) ?? NOTHING, part))
  }
  return offered
}

export function hasAny(record: Readonly<Record<string, unknown>>): boolean {
  for (const _ in record) return true
  return false
}

export const isOverloaded = ({ tasks, total }: AgentState): boolean => !fits(sum(tasks), total)

/** Returns whether a task is waiting for resources, is still being launched, or has failed. */
export const hasNotRun = (state: FrameworkState['tasks'][string]['state'] | undefined): boolean =>
  state === 'waiting' || state === 'staging' || state === 'failed'

/** Checks an agent's entry in the master's allocation state. Callers pass only active agents. */
export function standingOf(
  entry: AgentEntry,
  offered: Resources,
  itself: AgentState | undefined,
): { isBalanced: boolean; isOfferedOnce: boolean; isInSync: boolean } {
  const { total, allocated, free, tasks } = entry
  const held = sum(tasks)
  return {
    isBalanced:
      same(total, plus(plus(allocated, entry.offered), free)) &&
      same(allocated, held) &&
      same(entry.offered, offered) &&
      fits(NOTHING, free),
    isOfferedOnce: fits(plus(held, offered), total),
    isInSync: itself === undefined || names(tasks) === names(itself.tasks),
  }
}

const names = (tasks: readonly Attempt[]) =>
  tasks
    .map(({ framework, task, attempt }) => `${framework}/${task}/${attempt}`)
    .sort()
    .join()

/** Returns the agent's own state, or undefined if the agent is down or its session differs from the master's entry. */
export function itselfOf(world: World<MesosState>, name: string, { session }: AgentEntry) {
  const state = world.state(name)
  const isItself = world.status(name) === 'up' && state?.role === 'agent' && state.session === session
  return isItself ? state : undefined
}

/** Checks the whole cluster, in time proportional to the number of agents, tasks and offer parts. */
export function survey(world: World<MesosState>): Standings {
  const book = bookOf(world)
  const found = {
    hasAgents: hasAny(book.agents),
    hasTasks: false,
    overloaded: new Set<string>(),
    unbalanced: new Set<string>(),
    offeredTwice: new Set<string>(),
    outOfSync: new Set<string>(),
    waiting: new Set<string>(),
  }
  const offered = offeredOf(book)
  for (const [name, entry] of Object.entries(book.agents)) {
    if (entry.state !== 'active') continue
    const standing = standingOf(entry, offered.get(name) ?? NOTHING, itselfOf(world, name, entry))
    if (!standing.isBalanced) found.unbalanced.add(name)
    if (!standing.isOfferedOnce) found.offeredTwice.add(name)
    if (!standing.isInSync) found.outOfSync.add(name)
  }
  for (const address of world.addresses) {
    const state = world.state(address)
    if (state?.role === 'framework' && hasAny(state.tasks)) found.hasTasks = true
    if (world.status(address) !== 'up') continue
    if (state?.role === 'agent' && isOverloaded(state)) found.overloaded.add(String(address))
    if (state?.role === 'framework' && Object.values(state.tasks).some((task) => hasNotRun(task.state)))
      found.waiting.add(String(address))
  }
  return found
}
