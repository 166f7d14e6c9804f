import { amounts, minus, type Part, plus, type Resources, sum } from '../resources.ts'
import { type AgentEntry, type BookedTask, type FrameworkEntry, type MasterState, sameAttempt } from '../state.ts'

// The master's book: for each agent, total = allocated + offered + free. All changes to it are made here.

/** The agents that take part, in the order of registration. */
export function activeAgents(m: MasterState): [string, AgentEntry][] {
  return Object.entries(m.agents).filter(([, { state }]) => state === 'active')
}

/** What the agents that take part have together. */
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

/** Frameworks that take offers. */
export function candidates(m: MasterState): string[] {
  return Object.keys(m.frameworks).filter((name) => {
    const framework = m.frameworks[name]
    return framework?.state === 'active' && framework.connected && !framework.suppressed
  })
}

/** Where state is shared, what a framework is shown stays free until it commits. */
export const isLocking = (m: MasterState): boolean => m.scheduler?.kind !== 'sharedState'

/** free → offered. */
export function offerPart(m: MasterState, framework: string, { agent, ...part }: Part): void {
  if (!isLocking(m)) return
  const entry = m.agents[agent] as AgentEntry
  const taker = m.frameworks[framework] as FrameworkEntry
  taker.offered = plus(taker.offered, part)
  entry.free = minus(entry.free, part)
  entry.offered = plus(entry.offered, part)
}

/** offered → free. */
export function takeBack(m: MasterState, framework: string, { agent, ...part }: Part): void {
  if (!isLocking(m)) return
  const entry = m.agents[agent]
  const taker = m.frameworks[framework] as FrameworkEntry
  taker.offered = minus(taker.offered, part)
  if (entry?.state !== 'active') return
  entry.offered = minus(entry.offered, part)
  entry.free = plus(entry.free, part)
}

/** offered → allocated. */
export function book(m: MasterState, agent: string, task: BookedTask): void {
  takeBack(m, task.framework, { agent, ...amounts(task) })
  rebook(m, agent, task)
}

/** free → allocated: an agent says that it runs the task. */
export function rebook(m: MasterState, agent: string, task: BookedTask): void {
  const entry = m.agents[agent] as AgentEntry
  entry.free = minus(entry.free, task)
  entry.allocated = plus(entry.allocated, task)
  entry.tasks.push(task)
  if (!entry.executors.includes(task.framework)) entry.executors.push(task.framework)
  const framework = m.frameworks[task.framework]
  if (framework !== undefined) framework.allocated = plus(framework.allocated, task)
}

/** allocated → free: the task has ended. */
export function unbook(m: MasterState, agent: string, task: BookedTask): void {
  const entry = m.agents[agent] as AgentEntry
  entry.tasks = entry.tasks.filter((one) => !sameAttempt(one, task))
  entry.allocated = minus(entry.allocated, task)
  entry.free = plus(entry.free, task)
  const framework = m.frameworks[task.framework]
  if (framework !== undefined) framework.allocated = minus(framework.allocated, task)
}
