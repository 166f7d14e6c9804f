import type { MesosHandlerContext } from '../facts.ts'
import { hasOfferableResources, openOffersTo } from '../master/allocationState.ts'
import { hasOfferFilters } from '../master/offers.ts'
import type { MesosMasterState } from '../state.ts'
import { assignTasksFromGlobalPlan } from './assign.ts'
import { sendFreeResourcesToFrameworks } from './sharedState.ts'
import type { NonMesosSchedulerState } from './state.ts'
import { offerResourcesPerStaticPartition } from './staticPartition.ts'

/** `master.allocate()` for the architectures other than Mesos. Returns whether any offer was made. */
export function runNonMesosScheduler(
  m: MesosMasterState,
  scheduler: NonMesosSchedulerState,
  ctx: MesosHandlerContext,
): boolean {
  const hasOffered = allocateByArchitecture(m, scheduler, ctx)
  // A round without an offer counts as unsuccessful only if no offer is open and no filter is active. Otherwise an
  // answer or an expiring filter can still lead to new offers.
  const isQuiet = m.offers.length === 0 && !hasOfferFilters(m)
  if (!hasOffered && isQuiet && hasOfferableResources(m)) m.fruitless++
  return hasOffered
}

function allocateByArchitecture(
  m: MesosMasterState,
  scheduler: NonMesosSchedulerState,
  ctx: MesosHandlerContext,
): boolean {
  switch (scheduler.kind) {
    case 'static':
      return offerResourcesPerStaticPartition(m, scheduler, ctx)
    case 'global':
      return assignTasksFromGlobalPlan(m, scheduler, ctx)
    case 'sharedState':
      return sendFreeResourcesToFrameworks(m, ctx)
  }
}

/** Returns whether the architecture currently allows offering the agent's free resources to the framework. */
export function canOfferAgentTo(m: MesosMasterState, framework: string, agent: string): boolean {
  if (m.scheduler?.kind === 'static') return m.scheduler.owners[agent] === framework
  // A framework must finish deciding on its current copy of the cluster state before it gets another copy.
  if (m.scheduler?.kind === 'sharedState') return openOffersTo(m, framework).length === 0
  return true
}
