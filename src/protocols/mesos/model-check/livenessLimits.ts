import type { UndecidedLivenessReason } from '../../../engine/checker/modelCheckSpec.ts'
import { leadingMasterState } from '../leader.ts'
import { mesosHasPendingWork } from '../progress.ts'
import { frameworkStateOf, hasLiveMesosNodeWhere, type MesosWorld } from '../world.ts'
import { MAX_ALLOCATION_LEAD_IN_STATE_KEY } from './stateKeys.ts'

/** Returns the reason why the search cannot tell whether a liveness property stays false from this state on. */
export function findWhyLivenessIsUndecided(
  world: MesosWorld,
  property: string | undefined,
  areLeadsMerged: boolean,
): UndecidedLivenessReason | undefined {
  if (property === 'EveryTaskRuns' && isOfferWaitingForUser(world)) return 'user'
  // The search does not distinguish between large leads: a framework that is 9 allocations ahead looks the same as one
  // that is 8 ahead. While another framework catches up, the state seems to repeat, and the search would wrongly report
  // an endless cycle.
  return areLeadsMerged && hasLargeLead(world) && mesosHasPendingWork(world) ? 'approximation' : undefined
}

function isOfferWaitingForUser(world: MesosWorld): boolean {
  return hasLiveMesosNodeWhere(world, 'framework', ({ policy, offers }) => policy === 'manual' && offers.length > 0)
}

/** Whether two frameworks that compete for offers differ by at least `MAX_ALLOCATION_LEAD_IN_STATE_KEY` allocations. */
function hasLargeLead(world: MesosWorld): boolean {
  const counts = Object.entries(leadingMasterState(world).frameworks)
    .filter(([name, { suppressed }]) => !suppressed || frameworkStateOf(world, name).queue.length > 0)
    .map(([, { allocations }]) => allocations)
  return Math.max(...counts) - Math.min(...counts) >= MAX_ALLOCATION_LEAD_IN_STATE_KEY
}
