import { activeAgents } from '../master/book.ts'
import { hasFilters } from '../master/offering.ts'
import type { MesosContext } from '../messages.ts'
import { usable } from '../resources.ts'
import type { MasterState } from '../state.ts'
import { assignTasks } from './assign.ts'
import { offerOwnAgents } from './partition.ts'
import { showState } from './sharedState.ts'
import type { SchedulerState } from './state.ts'

/** `master.allocate()` for the architectures other than Mesos. Returns whether any offer was made. */
export function allocateOtherwise(m: MasterState, scheduler: SchedulerState, ctx: MesosContext): boolean {
  const hasGiven = give(m, scheduler, ctx)
  // While a framework is still deciding or has an active filter, more offers can follow without any other change.
  const isQuiet = m.offers.length === 0 && !hasFilters(m)
  if (!hasGiven && isQuiet && activeAgents(m).some(([, { free }]) => usable(free))) m.fruitless++
  return hasGiven
}

function give(m: MasterState, scheduler: SchedulerState, ctx: MesosContext): boolean {
  switch (scheduler.kind) {
    case 'static':
      return offerOwnAgents(m, scheduler, ctx)
    case 'global':
      return assignTasks(m, scheduler, ctx)
    case 'sharedState':
      return showState(m, ctx)
  }
}

/** Returns whether the architecture currently allows offering the agent's free resources to the framework. */
export function mayTake(m: MasterState, framework: string, agent: string): boolean {
  if (m.scheduler?.kind === 'static') return m.scheduler.owners[agent] === framework
  // A framework must finish deciding on its current copy of the cluster state before it gets another copy.
  if (m.scheduler?.kind === 'sharedState') return !m.offers.some((copy) => copy.framework === framework)
  return true
}
