import type { MesosHandlerContext } from '../facts.ts'
import { frameworksWantingOffers, openOffersTo } from '../master/allocationState.ts'
import { offerableResourcesFor, sendResourceOffer } from '../master/offers.ts'
import { type ResourcesOnAgent, resourcesFit } from '../resources.ts'
import type { MesosMasterState, TaskLaunch } from '../state.ts'

// The shared-state architecture of Omega (Schwarzkopf et al., EuroSys 2013, section 3.4). A scheduler gets a copy of
// the cluster's state, places tasks on that copy, and sends the placements to the master. The master accepts each task
// that still fits. The other tasks are conflicts, which the scheduler retries.

/**
 * Sends a copy of all free resources to every framework that wants resources and is not already deciding. Nothing is
 * locked.
 */
export function sendFreeResourcesToFrameworks(m: MesosMasterState, ctx: MesosHandlerContext): boolean {
  const frameworks: string[] = []
  const copies: ResourcesOnAgent[][] = []
  for (const framework of frameworksWantingOffers(m)) {
    if (openOffersTo(m, framework).length > 0) continue
    const parts = offerableResourcesFor(m, framework)
    if (parts.length === 0) continue
    sendResourceOffer(m, framework, parts, ctx)
    frameworks.push(framework)
    copies.push(parts)
  }
  if (frameworks.length === 0) return false
  ctx.note?.({ kind: 'stateShared', frameworks, copies })
  return true
}

/** Returns whether the task fits the agent's current free resources, which may differ from the scheduler's copy. */
export function doesTaskStillFitOnAgent(m: MesosMasterState, launch: TaskLaunch): boolean {
  const agent = m.agents[launch.agent]
  return agent?.state === 'active' && resourcesFit(launch, agent.free)
}

/** Tells a framework which of its tasks were rejected because their resources were no longer free. */
export function notifyFrameworkOfConflicts(
  framework: string,
  offer: number,
  refused: readonly TaskLaunch[],
  ctx: MesosHandlerContext,
): void {
  if (refused.length === 0) return
  ctx.send(framework, { kind: 'conflict', offer, tasks: refused.map(({ task }) => task) })
  ctx.note?.({ kind: 'conflictsFound', framework, launches: refused })
}
