import type { LivenessLimitKind } from '../../../engine/checker/modelCheckSpec.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { leadingMasterState } from '../leader.ts'
import { mesosHasPendingWork } from '../progress.ts'
import type { FrameworkState, MesosNodeState } from '../state.ts'
import { MAX_ALLOCATION_LEAD } from './stateKeys.ts'

/** Returns the reason why the search cannot tell whether a liveness property stays false from this state on. */
export function findMesosLivenessLimit(
  world: World<MesosNodeState>,
  property: string | undefined,
  areLeadsMerged: boolean,
): LivenessLimitKind | undefined {
  if (property === 'EveryTaskRuns' && isOfferWaitingForUser(world)) return 'user'
  // A large lead that shrinks keeps its key, so the search would mistake this progress for an endless cycle.
  return areLeadsMerged && hasLargeLead(world) && mesosHasPendingWork(world) ? 'approximation' : undefined
}

function isOfferWaitingForUser(world: World<MesosNodeState>): boolean {
  return world.addresses.some((address) => {
    const node = world.state(address)
    const holdsOffer = node?.role === 'framework' && node.policy === 'manual' && node.offers.length > 0
    return holdsOffer && world.status(address) === 'up'
  })
}

/** Whether two frameworks that compete for offers differ by at least `MAX_ALLOCATION_LEAD` allocations. */
function hasLargeLead(world: World<MesosNodeState>): boolean {
  const counts = Object.entries(leadingMasterState(world).frameworks)
    .filter(([name, { suppressed }]) => !suppressed || (world.state(name) as FrameworkState).queue.length > 0)
    .map(([, { allocations }]) => allocations)
  return Math.max(...counts) - Math.min(...counts) >= MAX_ALLOCATION_LEAD
}
