import { changedValueInSentence, errorInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { frameworksWantingOffers } from '../master/allocationState.ts'
import { offerableResourcesFor, sendResourceOffer } from '../master/offers.ts'
import { masterAsSentenceSubject } from '../masterSubject.ts'
import { formatShortList, type MesosContext } from '../messages.ts'
import { mesosMilestones } from '../milestones.ts'
import { formatResources, resourcesFit, sumResources } from '../resources.ts'
import type { MesosMasterState, TaskLaunch } from '../state.ts'

/**
 * The ID of the milestone "Cluster state sent to …" lists at most this many frameworks. Saved scenarios contain that
 * ID, so this number must never change.
 */
const FRAMEWORKS_IN_MILESTONE = 3

// The shared-state architecture of Omega (Schwarzkopf et al., EuroSys 2013, section 3.4). A scheduler gets a copy of
// the cluster's state, places tasks on that copy, and sends the placements to the master. The master accepts each task
// that still fits. The other tasks are conflicts, which the scheduler retries.

/**
 * Sends a copy of all free resources to every framework that wants resources and is not already deciding. Nothing is
 * locked.
 */
export function sendFreeResourcesToFrameworks(m: MesosMasterState, ctx: MesosContext): boolean {
  const shown: string[] = []
  for (const framework of frameworksWantingOffers(m)) {
    if (m.offers.some((copy) => copy.framework === framework)) continue
    const parts = offerableResourcesFor(m, framework)
    if (parts.length === 0) continue
    sendResourceOffer(m, framework, parts, ctx)
    shown.push(framework)
    ctx.explain?.({ line: 'allocate.offer', value: formatResources(sumResources(parts)) })
  }
  if (shown.length === 0) return false
  ctx.announce?.({
    line: 'allocate.send',
    value: `to ${formatShortList(shown)}`,
    says: say`${masterAsSentenceSubject(ctx.self)} shows ${changedValueInSentence('all free resources')} to ${formatShortList(shown)} without locking them`,
    milestone: mesosMilestones.shareState(shown.length, ...shown.slice(0, FRAMEWORKS_IN_MILESTONE)),
  })
  return true
}

/** Returns whether the task fits the agent's current free resources, which may differ from the scheduler's copy. */
export function doesTaskStillFitOnAgent(m: MesosMasterState, launch: TaskLaunch): boolean {
  const agent = m.agents[launch.agent]
  return agent?.state === 'active' && resourcesFit(launch, agent.free)
}

/** Tells a framework which of its tasks were rejected because their resources were no longer free. */
export function reportSharedStateConflicts(
  framework: string,
  offer: number,
  refused: readonly TaskLaunch[],
  ctx: MesosContext,
): void {
  if (refused.length === 0) return
  ctx.send(framework, { kind: 'conflict', offer, tasks: refused.map(({ task }) => task) })
  ctx.announce?.({
    line: 'accept.conflict',
    value: formatShortList(refused.map(({ task }) => task)),
    outcome: true,
    sends: say`reports ${errorInSentence(formatConflicts(refused))} to ${nodeInSentence(framework)}`,
    milestone: mesosMilestones.conflict(framework),
  })
}

const formatConflicts = (refused: readonly TaskLaunch[]) =>
  refused.length === 1 ? `a conflict on agent ${refused[0]?.agent}` : `${refused.length} conflicts`
