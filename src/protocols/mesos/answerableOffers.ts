import { isNodeUp } from '../../engine/kernel/world.ts'
import { isMesosLeaderUp, leadingMasterState } from './leader.ts'
import type { ReceivedOffer } from './state.ts'
import type { MesosWorld } from './world.ts'

/**
 * Returns the offers that the user can answer for a framework: those that it holds, or else the next one to arrive. An
 * automatic scheduler replies at once, so the user can replace its answer only while the offer is in flight.
 */
export function listAnswerableOffers(world: MesosWorld, framework: string): readonly ReceivedOffer[] {
  const state = world.state(framework)
  if (state?.role !== 'framework' || !isNodeUp(world, framework)) return []
  if (state.offers.length > 0) return state.offers
  // The global scheduler sends finished placements, which are not a choice.
  if (state.nextAnswer || state.scheduler === 'global' || !isMesosLeaderUp(world)) return []
  const next = leadingMasterState(world).offers.find(
    (offer) => offer.framework === framework && !state.seen.includes(offer.id),
  )
  return next ? [next] : []
}
