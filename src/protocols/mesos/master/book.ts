import { amounts, minus, type Part, plus, type Resources, sum } from '../resources.ts'
import { type AgentEntry, type BookedTask, type FrameworkEntry, type MasterState, sameAttempt } from '../state.ts'

// The master's allocation state: for each agent, total = allocated + offered + free. The functions here move resources
// between those three amounts.

/** Returns the active agents, in the order of registration. */
export function activeAgents(m: MasterState): [string, AgentEntry][] {
  return Object.entries(m.agents).filter(([, { state }]) => state === 'active')
}

/** Returns the total capacity of the active agents. */
export function clusterTotal(m: MasterState): Resources {
  return sum(activeAgents(m).map(([, { total }]) => total))
}

export function isActive(m: MasterState, framework: string): boolean {
  return m.frameworks[framework]?.state === 'active'
}

export function isRemoved(m: MasterState, framework: string): boolean {
  const state = m.registry.frameworks[framework]
  return state === 'removed' || state === 'stopped'
}

/** Returns the frameworks that are active, connected and not suppressing offers. */
export function candidates(m: MasterState): string[] {
  return Object.keys(m.frameworks).filter((name) => {
    const framework = m.frameworks[name]
    return framework?.state === 'active' && framework.connected && !framework.suppressed
  })
}

/** False only with shared state, where the resources shown to a framework stay free until it commits. */
export const isLocking = (m: MasterState): boolean => m.scheduler?.kind !== 'sharedState'

/** Moves resources from free to offered. */
export function offerPart(m: MasterState, framework: string, { agent, ...part }: Part): void {
  if (!isLocking(m)) return
  const entry = m.agents[agent] as AgentEntry
  const taker = m.frameworks[framework] as FrameworkEntry
  taker.offered = plus(taker.offered, part)
  entry.free = minus(entry.free, part)
  entry.offered = plus(entry.offered, part)
}

/** Moves resources from offered to free. */
export function takeBack(m: MasterState, framework: string, { agent, ...part }: Part): void {
  if (!isLocking(m)) return
  const entry = m.agents[agent]
  const taker = m.frameworks[framework] as FrameworkEntry
  taker.offered = minus(taker.offered, part)
  if (entry?.state !== 'active') return
  entry.offered = minus(entry.offered, part)
  entry.free = plus(entry.free, part)
}

/** Moves a task's resources from offered to allocated. */
export function book(m: MasterState, agent: string, task: BookedTask): void {
  takeBack(m, task.framework, { agent, ...amounts(task) })
  rebook(m, agent, task)
}

/** Moves a task's resources from free to allocated. Also used for the tasks that a re-registering agent reports. */
export function rebook(m: MasterState, agent: string, task: BookedTask): void {
  const entry = m.agents[agent] as AgentEntry
  entry.free = minus(entry.free, task)
  entry.allocated = plus(entry.allocated, task)
  entry.tasks.push(task)
  if (!entry.executors.includes(task.framework)) entry.executors.push(task.framework)
  const framework = m.frameworks[task.framework]
  if (framework !== undefined) framework.allocated = plus(framework.allocated, task)
}

/** Moves the resources of a task that has ended from allocated to free. */
export function unbook(m: MasterState, agent: string, task: BookedTask): void {
  const entry = m.agents[agent] as AgentEntry
  entry.tasks = entry.tasks.filter((one) => !sameAttempt(one, task))
  entry.allocated = minus(entry.allocated, task)
  entry.free = plus(entry.free, task)
  const framework = m.frameworks[task.framework]
  if (framework !== undefined) framework.allocated = minus(framework.allocated, task)
}
