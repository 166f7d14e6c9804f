import { findById, withoutItems } from '../../../engine/text/collections.ts'
import { type MesosHandlerContext, reportIgnoredMessage } from '../facts.ts'
import type { MesosMessageOf } from '../messages.ts'
import type { MesosMutationFlags } from '../mutations.ts'
import {
  isLargeEnoughToOffer,
  NO_RESOURCES,
  type Resources,
  type ResourcesOnAgent,
  resourcesEqual,
  resourcesFit,
  subtractResources,
  sumOfferedResourcesByAgent,
  toAgentResources,
} from '../resources.ts'
import { doesTaskStillFitOnAgent, notifyFrameworkOfConflicts } from '../schedulers/sharedState.ts'
import {
  MAX_OFFER_IDS_FOR_DEDUPLICATION,
  type MesosMasterState,
  pushAndDropOldest,
  shallowCopyEach,
  type TaskLaunch,
  toTaskLaunch,
  type UnansweredOffer,
} from '../state.ts'
import { sendTaskLaunch } from './agents.ts'
import {
  addOfferFilter,
  allocateResources,
  closeOffer,
  onResourcesOrDemandChanged,
  rescindOfferSilently,
  scheduleImmediateAllocation,
} from './allocation.ts'
import {
  doOffersLockResources,
  isFrameworkActive,
  markOfferedResourcesFree,
  openOffersTo,
  recordTaskAllocation,
} from './allocationState.ts'
import { exceedsFairShare, findPairTiedOnDominantShare } from './fairness.ts'
import { applySuppressOrRevive, sendMasterGeneratedTaskStatus } from './frameworks.ts'

/**
 * `master.accept(f, tasks)`: allocates resources to the tasks and treats the rest of the offer as declined (NSDI 2011,
 * section 3.1).
 */
export function onOfferAccepted(
  m: MesosMasterState,
  framework: string,
  answer: MesosMessageOf<'accept'>,
  { recordsAllocations }: MesosMutationFlags,
  ctx: MesosHandlerContext,
): void {
  const open = openOffers(m, framework, answer.offers)
  if (open.length === 0) return rejectLateAccept(m, framework, answer, ctx)
  const pool = sumOfferedResourcesByAgent(open)
  const launched = answer.launches.filter((launch) => tryLaunch(m, pool, launch, recordsAllocations, ctx))
  const rest = toAgentResources(pool).filter((part) => !resourcesEqual(part, NO_RESOURCES))
  for (const part of rest) markOfferedResourcesFree(m, framework, part)
  const refused = withoutItems(answer.launches, launched)
  const conflicts = doOffersLockResources(m) ? [] : refused
  for (const offer of open) {
    closeOffer(m, offer, outcomeOf(launched, conflicts), ctx, conflicts)
    pushAndDropOldest(m.accepted, offer.id, MAX_OFFER_IDS_FOR_DEDUPLICATION)
  }
  if (conflicts.length === 0) addOfferFilter(m, framework, rest.filter(isLargeEnoughToOffer), answer.refuse_us, ctx)
  m.fruitless = launched.length > 0 ? 0 : m.fruitless + 1
  ctx.noteDetail?.({
    kind: 'offerAccepted',
    framework,
    launched,
    hasConflicts: conflicts.length > 0,
    unused: rest,
    scheduler: m.scheduler?.kind,
    equalShares: findPairTiedOnDominantShare(m, framework),
    exceedsFairShare: exceedsFairShare(m, framework),
  })
  if (doOffersLockResources(m)) refuseLaunches(m, framework, refused, ctx)
  else notifyFrameworkOfConflicts(framework, answer.offers[0] as number, refused, ctx)
  scheduleImmediateAllocation(m, ctx)
}

function outcomeOf(launched: readonly TaskLaunch[], conflicts: readonly TaskLaunch[]) {
  if (launched.length > 0) return 'accepted'
  return conflicts.length > 0 ? 'conflict' : 'declined'
}

function openOffers(m: MesosMasterState, framework: string, ids: readonly number[]): UnansweredOffer[] {
  return openOffersTo(m, framework).filter(({ id }) => ids.includes(id))
}

/**
 * Records a task's allocation and sends the task to its agent. Returns false if the task does not fit the available
 * resources.
 */
function tryLaunch(
  m: MesosMasterState,
  pool: Map<string, Resources>,
  launch: TaskLaunch,
  recordsAllocations: boolean,
  ctx: MesosHandlerContext,
): boolean {
  const part = pool.get(launch.agent)
  if (
    part === undefined ||
    !resourcesFit(launch, part) ||
    (!doOffersLockResources(m) && !doesTaskStillFitOnAgent(m, launch))
  )
    return false
  if (recordsAllocations) {
    const { agent, ...task } = toTaskLaunch(launch, launch.agent)
    pool.set(agent, subtractResources(part, task))
    markOfferedResourcesFree(m, task.framework, launch)
    recordTaskAllocation(m, agent, { ...task, state: 'staging', missing: 0 })
  }
  sendTaskLaunch(m, launch, ctx)
  return true
}

/** Rejects the launches of an accept that arrived after its offer was withdrawn. A duplicate accept is ignored. */
function rejectLateAccept(
  m: MesosMasterState,
  framework: string,
  { offers, launches }: MesosMessageOf<'accept'>,
  ctx: MesosHandlerContext,
): void {
  if (!isFrameworkActive(m, framework) || offers.every((id) => m.accepted.includes(id)))
    return reportIgnoredMessage(framework, 'oldAccept', ctx)
  ctx.note?.({ kind: 'lateAcceptRejected', framework })
  refuseLaunches(m, framework, launches, ctx)
}

/** Reports rejected launches to their framework as lost tasks. */
function refuseLaunches(
  m: MesosMasterState,
  framework: string,
  launches: readonly TaskLaunch[],
  ctx: MesosHandlerContext,
): void {
  for (const launch of launches) sendMasterGeneratedTaskStatus(launch, 'lost', ctx)
  if (launches.length > 0 && isFrameworkActive(m, framework))
    ctx.note?.({ kind: 'launchesRefused', framework, launches })
}

/**
 * `master.decline(f, offer)`: frees the resources for other frameworks, and stops offering them to this framework for a
 * while.
 */
export function onOfferDeclined(
  m: MesosMasterState,
  framework: string,
  answer: MesosMessageOf<'decline'>,
  { freesDeclined }: MesosMutationFlags,
  ctx: MesosHandlerContext,
): void {
  const refused: ResourcesOnAgent[] = []
  for (const offer of openOffers(m, framework, answer.offers)) {
    const isRefused = ({ agent }: ResourcesOnAgent) => answer.agents === null || answer.agents.includes(agent)
    refused.push(...shallowCopyEach(offer.parts.filter(isRefused)))
    offer.parts = offer.parts.filter((part) => !isRefused(part))
    if (offer.parts.length === 0) closeOffer(m, offer, 'declined', ctx)
  }
  if (refused.length === 0) return reportIgnoredMessage(framework, 'oldDecline', ctx)
  if (freesDeclined) for (const part of refused) markOfferedResourcesFree(m, framework, part)
  addOfferFilter(m, framework, refused, answer.refuse_us, ctx)
  m.fruitless++
  ctx.note?.({ kind: 'offerDeclined', framework, parts: refused, refuse_us: answer.refuse_us })
}

/** Rescinds an offer that the framework has not answered in time (NSDI 2011, section 3.2.3). */
export function onOfferTimeout(m: MesosMasterState, id: number, ctx: MesosHandlerContext): void {
  const offer = findById(m.offers, id)
  if (offer === undefined) return
  const { framework } = offer
  const parts = shallowCopyEach(offer.parts)
  rescindOfferSilently(m, offer, ctx)
  // Skip the unresponsive framework for one round. Otherwise it would get the same offer forever, and the other
  // frameworks would starve.
  if (isFrameworkActive(m, framework)) addOfferFilter(m, framework, parts, m.interval_us, ctx)
  m.fruitless++
  ctx.send(framework, { kind: 'rescind', offer: id, again: offer.again })
  ctx.note?.({ kind: 'offerTimedOut', framework })
}

/**
 * Handles a framework's request to stop sending it offers (suppress), or to resume them and clear its filters (revive).
 */
export function onSuppressOrRevive(
  m: MesosMasterState,
  framework: string,
  { kind, wishes }: MesosMessageOf<'suppress' | 'revive'>,
  ctx: MesosHandlerContext,
): void {
  const entry = m.frameworks[framework]
  if (entry?.state !== 'active' || wishes <= entry.wishes) return reportIgnoredMessage(framework, 'oldRequest', ctx)
  applySuppressOrRevive(entry, { suppressed: kind === 'suppress', wishes })
  if (kind === 'suppress') {
    m.fruitless = 0
    return ctx.note?.({ kind: 'offersSuppressed', framework })
  }
  // The message shows that the framework is reachable again, for example after a long network partition.
  entry.silent = 0
  ctx.note?.({ kind: 'offersRevived', framework })
  onResourcesOrDemandChanged(m, ctx)
  allocateResources(m, ctx)
}
