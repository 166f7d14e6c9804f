import { isNodeUp } from '../../../engine/kernel/world.ts'
import { idsOfItems } from '../../../engine/text/collections.ts'
import { listAnswerableOffers } from '../../../protocols/mesos/answerableOffers.ts'
import { isRemovedByMesosLeader } from '../../../protocols/mesos/leader.ts'
import { type Resources, sumOfferedResourcesByAgent } from '../../../protocols/mesos/resources.ts'
import type { FrameworkTask, ReceivedOffer } from '../../../protocols/mesos/state.ts'
import { type MesosWorld, mesosNodesWithRole } from '../../../protocols/mesos/world.ts'

/** The unanswered offers to one framework, which the user may answer. */
export interface OfferOpenToUser {
  readonly framework: string
  /** The ids of the offers, joined into one string. */
  readonly offers: string
  /** The combined resources of the offers, by agent. */
  readonly offered: ReadonlyMap<string, Resources>
  /** The waiting tasks, in queue order. */
  readonly waiting: readonly (readonly [name: string, task: FrameworkTask])[]
  /** Whether the offer has yet to reach the framework. */
  readonly isInFlight: boolean
  /** Whether the run waits for the answer, because the framework holds the offer and has the `manual` policy. */
  readonly isAwaited: boolean
}

/** Returns a framework's unanswered offers. A framework that is down has none, regardless of its saved state. */
export function getUnansweredOffers(world: MesosWorld, framework: string): readonly ReceivedOffer[] {
  const state = world.state(framework)
  return state?.role === 'framework' && isNodeUp(world, framework) ? state.offers : []
}

/** Returns one entry for each framework that holds an offer or is about to receive one. */
export function findOffersOpenToUser(world: MesosWorld): OfferOpenToUser[] {
  return mesosNodesWithRole(world, 'framework').flatMap(([framework, state]) => {
    const offers = listAnswerableOffers(world, framework)
    if (offers.length === 0 || isRemovedByMesosLeader(world, framework)) return []
    const isInFlight = state.offers.length === 0
    return {
      framework,
      offers: idsOfItems(offers).join(' '),
      offered: sumOfferedResourcesByAgent(offers),
      waiting: state.queue.map((name) => [name, state.tasks[name] as FrameworkTask] as const),
      isInFlight,
      isAwaited: !isInFlight && state.policy === 'manual',
    }
  })
}

/** Returns the offers that only the user will answer. */
export const findOffersAwaitingUser = (world: MesosWorld): OfferOpenToUser[] =>
  findOffersOpenToUser(world).filter(({ isAwaited }) => isAwaited)

/** Returns the `data-grip` of a task. A name cannot contain a slash. */
export const formatTaskGrip = (framework: string, task: string): string => `${framework}/${task}`
