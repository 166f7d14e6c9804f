import { isNodeUp } from '../../../engine/kernel/world.ts'
import { idsOfItems } from '../../../engine/text/collections.ts'
import { type Resources, sumOfferedResourcesByAgent } from '../../../protocols/mesos/resources.ts'
import type { FrameworkTask, ReceivedOffer } from '../../../protocols/mesos/state.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'

/** The unanswered offers to one framework whose scheduler is the user (the `manual` policy). */
export interface OfferAwaitingUser {
  readonly framework: string
  /** The ids of the offers, joined into one string. */
  readonly offers: string
  /** The combined resources of the offers, by agent. */
  readonly offered: ReadonlyMap<string, Resources>
  /** The waiting tasks, in queue order. */
  readonly waiting: readonly (readonly [name: string, task: FrameworkTask])[]
  /** The default time, in seconds, for which declined resources are not offered to the framework again. */
  readonly refuse_s: number
}

/** Returns a framework's unanswered offers. A framework that is down has none, regardless of its saved state. */
export function getUnansweredOffers(world: MesosWorld, framework: string): readonly ReceivedOffer[] {
  const state = world.state(framework)
  return state?.role === 'framework' && isNodeUp(world, framework) ? state.offers : []
}

/** Returns one entry for each framework that has offers for the user to answer. */
export function findOffersAwaitingUser(world: MesosWorld): OfferAwaitingUser[] {
  return mesosNodesWithRole(world, 'framework')
    .filter(([framework, { policy }]) => policy === 'manual' && getUnansweredOffers(world, framework).length > 0)
    .map(([framework, { offers, queue, tasks, refuse_us }]) => ({
      framework,
      offers: idsOfItems(offers).join(' '),
      offered: sumOfferedResourcesByAgent(offers),
      waiting: queue.map((name) => [name, tasks[name] as FrameworkTask]),
      refuse_s: refuse_us / 1e6,
    }))
}
