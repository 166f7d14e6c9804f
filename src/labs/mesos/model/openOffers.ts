import type { World } from '../../../engine/kernel/world.ts'
import type { ScenarioAction } from '../../../engine/scenario/scenario.ts'
import { addResources, type Resources } from '../../../protocols/mesos/resources.ts'
import type { FrameworkTask, MesosNodeState, ReceivedOffer } from '../../../protocols/mesos/state.ts'

/** The open offers of a manual framework, which the user can answer. */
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
export function getUnansweredOffers(world: World<MesosNodeState>, framework: string): readonly ReceivedOffer[] {
  const state = world.state(framework)
  return state?.role === 'framework' && world.status(framework) === 'up' ? state.offers : []
}

/** Returns the open offers of each manual framework. */
export function findOffersAwaitingUser(world: World<MesosNodeState>): OfferAwaitingUser[] {
  return world.addresses.flatMap((address) => {
    const state = world.state(address)
    if (state?.role !== 'framework' || state.policy !== 'manual') return []
    const offers = getUnansweredOffers(world, String(address))
    if (offers.length === 0) return []
    const offered = new Map<string, Resources>()
    for (const { agent, ...part } of offers.flatMap(({ parts }) => parts)) {
      const before = offered.get(agent)
      offered.set(agent, before === undefined ? part : addResources(before, part))
    }
    return [
      {
        framework: String(address),
        offers: offers.map(({ id }) => id).join(' '),
        offered,
        waiting: state.queue.map((name) => [name, state.tasks[name] as FrameworkTask] as const),
        refuse_s: state.refuse_us / 1e6,
      },
    ]
  })
}

/** Returns the action that declines all offers to a framework. */
export function createDeclineAction({ framework }: OfferAwaitingUser): ScenarioAction {
  return { do: 'decline', framework }
}
