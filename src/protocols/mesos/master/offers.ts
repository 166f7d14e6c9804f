import { isEmptyRecord } from '../../../engine/text/collections.ts'
import type { MesosHandlerContext } from '../facts.ts'
import { copyResources, type OfferedResourceList, type ResourcesOnAgent, resourcesFit } from '../resources.ts'
import type { FrameworkTrackedByMaster, MesosMasterState, MesosTaskPlacement } from '../state.ts'
import { shallowCopyEach } from '../state.ts'
import { frameworksWantingOffers, markResourcesOffered, offerableAgentResources } from './allocationState.ts'

/**
 * Offers resources to a framework. They stay locked until the framework answers, except in the shared-state
 * architecture. Returns the ID of the offer.
 *
 * @param tasks The tasks to launch, if a global scheduler has already chosen them.
 */
export function sendResourceOffer(
  m: MesosMasterState,
  framework: string,
  parts: OfferedResourceList,
  ctx: MesosHandlerContext,
  tasks?: readonly MesosTaskPlacement[],
): number {
  const id = m.nextId++
  for (const part of parts) markResourcesOffered(m, framework, part)
  const entry = m.frameworks[framework] as FrameworkTrackedByMaster
  entry.allocations += parts.length
  const resources = Object.fromEntries(parts.map(({ agent, ...part }) => [agent, copyResources(part)]))
  const operation = ctx.begin({ of: 'offer', offer: id, framework, resources })
  const timer =
    m.offerTimeout_us === null
      ? null
      : ctx.setTimer({ kind: 'offerTimeout', offer: id }, m.offerTimeout_us, 'background')
  const again = hasTooManyUnusedOffersInARow(m)
  m.offers.push({ id, framework, operation, parts: shallowCopyEach(parts), timer, tasks, again })
  ctx.send(framework, {
    kind: 'offer',
    offer: id,
    parts: shallowCopyEach(parts),
    tasks: tasks && shallowCopyEach(tasks),
    again,
  })
  return id
}

/**
 * Returns whether so many offers in a row have launched no task that the simulation may stop. Without this limit, it
 * would never end if the top-ranked framework declined every offer while the others had tasks waiting.
 */
export function hasTooManyUnusedOffersInARow(m: MesosMasterState): boolean {
  const frameworkCount = frameworksWantingOffers(m).length
  return frameworkCount > 0 && m.fruitless >= 3 * frameworkCount
}

/**
 * Returns why a framework must not be offered these resources, or undefined if it may be. As in Mesos, a decline blocks
 * only offers of the same size or smaller. If the agent now has more free resources, it is offered again.
 */
export function reasonNotToOffer(
  m: MesosMasterState,
  framework: string,
  part: ResourcesOnAgent,
): 'suppressed' | 'filtered' | undefined {
  const entry = m.frameworks[framework]
  if (entry === undefined || entry.suppressed || !entry.connected) return 'suppressed'
  return entry.filters[part.agent]?.some((filter) => resourcesFit(part, filter)) === true ? 'filtered' : undefined
}

export const hasOfferFilters = (m: MesosMasterState): boolean =>
  frameworksWantingOffers(m).some((name) => !isEmptyRecord(m.frameworks[name]?.filters ?? {}))

/** Returns the free resources of each agent, except those that this framework has declined. */
export function offerableResourcesFor(m: MesosMasterState, framework: string): ResourcesOnAgent[] {
  return offerableAgentResources(m).filter((part) => reasonNotToOffer(m, framework, part) === undefined)
}
