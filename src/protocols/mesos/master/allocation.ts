import { isEmptyRecord, maxOverItems } from '../../../engine/text/collections.ts'
import { shuffledCopy } from '../../shuffledCopy.ts'
import { ALLOCATION_MODULES, type FrameworkShare } from '../allocator/modules.ts'
import { type ResourcesGrantedInRound, runAllocationRound } from '../allocator/round.ts'
import { AllocationSorter, type FrameworkToRank } from '../allocator/sorter.ts'
import { cancelTimerIfSet, type MesosHandlerContext } from '../facts.ts'
import {
  addResources,
  copyResources,
  type OfferedResourceList,
  type ResourcesOnAgent,
  sumResources,
} from '../resources.ts'
import { runNonMesosScheduler } from '../schedulers/allocate.ts'
import {
  type FrameworkTrackedByMaster,
  MAX_LOGGED_ALLOCATION_DECISIONS,
  type MesosMasterState,
  type OfferFilter,
  pushAndDropOldest,
  shallowCopyEach,
  type TaskLaunch,
  type UnansweredOffer,
} from '../state.ts'
import {
  frameworksWantingOffers,
  hasOfferableResources,
  markOfferedResourcesFree,
  offerableAgentResources,
  totalClusterResources,
} from './allocationState.ts'
import { hasOfferFilters, reasonNotToOffer, sendResourceOffer } from './offers.ts'
import { frameworksYetToRegister, stopWaitingIfAllRegistered } from './registrationWait.ts'

/**
 * `master.allocate()`: for each agent, the allocation module picks a framework, and the master offers that framework
 * all of the agent's free resources (CS162 slide 60). A framework that has recently declined those resources is
 * skipped.
 *
 * @param only Restricts the round to an agent that has just registered.
 * @returns Whether any offer was made.
 */
export function allocateResources(m: MesosMasterState, ctx: MesosHandlerContext, only?: string): boolean {
  if (!stopWaitingIfAllRegistered(m, ctx)) return false
  if (m.scheduler !== undefined) return runNonMesosScheduler(m, m.scheduler, ctx)
  if (countAgentsYetToReregister(m) > 0) return false
  const all = offerableAgentResources(m)
  // Mesos shuffles the agents, so that a framework does not always get the same machines.
  const agents =
    only === undefined ? shuffledCopy(all, (count) => ctx.choose(count)) : all.filter(({ agent }) => agent === only)
  const grants = planAllocationRound(m, agents, all)
  const inOrder = new Map(all.map(({ agent }, i) => [agent, i]))
  const indexOf = ({ agent }: ResourcesOnAgent) => inOrder.get(agent) as number
  grants.forEach((grant, i) => {
    grant.parts.sort((a, b) => indexOf(a) - indexOf(b))
    makeOffer(m, grant, i === 0, ctx)
  })
  if (grants.length === 0 && only === undefined && all.length > 0 && !hasOfferFilters(m)) m.fruitless++
  return grants.length > 0
}

/** Decides which frameworks get the free resources of `agents`, and changes nothing. `all` lists all offerable agents. */
function planAllocationRound(
  m: MesosMasterState,
  agents: OfferedResourceList,
  all: OfferedResourceList,
): ResourcesGrantedInRound[] {
  return runAllocationRound({
    sorter: sorterOf(m, 'tasksAndOffers'),
    agents,
    free: sumResources(all),
    quotas: m.registry.quotas,
    skipReason: (framework, part) => reasonNotToOffer(m, framework, part),
  })
}

/** Returns the first offer of a round that starts now and takes the agents in the order of their registration. */
export function previewNextOffer(m: MesosMasterState): ResourcesGrantedInRound | undefined {
  if (frameworksYetToRegister(m).length > 0 || countAgentsYetToReregister(m) > 0) return undefined
  const all = offerableAgentResources(m)
  return planAllocationRound(m, all, all)[0]
}

/**
 * Returns how many more agents must re-register before a new master makes offers. Like Apache Mesos, the master waits
 * until 80% of the agents have re-registered or been marked dead. Otherwise it would fill all quota guarantees from the
 * first few agents, and leave almost nothing for the roles without a quota.
 */
export function countAgentsYetToReregister(m: MesosMasterState): number {
  if (isEmptyRecord(m.registry.quotas)) return 0
  const known = Object.values(m.agents).filter(({ state }) => state !== 'removed')
  const reregistered = known.filter(({ state }) => state !== 'recovering').length
  return Math.max(0, Math.floor(known.length * 0.8) - reregistered)
}

/** Runs an allocation round. If it makes no offer, reports the circumstances that prevented one. */
export function allocateOrExplainNoOffer(m: MesosMasterState, ctx: MesosHandlerContext, isUserRequest = false): void {
  if (allocateResources(m, ctx)) return
  ctx.note?.({
    kind: 'noOfferMade',
    isUserRequest,
    awaitedFrameworks: frameworksYetToRegister(m),
    awaitedAgentCount: countAgentsYetToReregister(m),
    hasFreeResources: hasOfferableResources(m),
    hasQuotas: !isEmptyRecord(m.registry.quotas),
    holders: m.offers.map(({ framework }) => framework),
  })
}

/**
 * Builds a sorter for the active frameworks. `counting` says whether a framework's share includes only its tasks, or
 * also its unanswered offers. An allocation round counts both, as Mesos does.
 */
function sorterOf(m: MesosMasterState, counting: 'tasksAndOffers' | 'tasks'): AllocationSorter {
  const active = Object.entries(m.frameworks).filter(([, { state }]) => state === 'active')
  const claims = active.map(([framework, entry]): FrameworkToRank => {
    const { allocated, offered, allocations, weight, group } = entry
    return {
      framework,
      // Strict priority uses one flat list and ignores roles.
      role: m.allocator === 'priority' ? '*' : group,
      topRole: group.split('/')[0] as string,
      weight,
      allocated: counting === 'tasks' ? copyResources(allocated) : addResources(allocated, offered),
      allocations,
      rank: m.order.indexOf(framework),
    }
  })
  return new AllocationSorter(
    ALLOCATION_MODULES[m.allocator],
    claims,
    (role) => weightOf(m, role),
    totalClusterResources(m),
  )
}

/** Returns the weight that the operator set for a role, or else the largest weight among the role's frameworks. */
function weightOf(m: MesosMasterState, role: string): number {
  const given = m.registry.weights[role]
  if (given !== undefined) return given
  const members = Object.values(m.frameworks).filter(({ group }) => group === role)
  return members.length === 0 ? 1 : maxOverItems(members, ({ weight }) => weight)
}

/** Returns the shares of all active frameworks in allocation order, counting tasks but not open offers. */
export function rankFrameworks(m: MesosMasterState): FrameworkShare[] {
  return sorterOf(m, 'tasks').shares()
}

function makeOffer(
  m: MesosMasterState,
  { framework, parts, standings, passed, precedence }: ResourcesGrantedInRound,
  isFirstInRound: boolean,
  ctx: MesosHandlerContext,
): void {
  const id = sendResourceOffer(m, framework, parts, ctx)
  const decision = {
    offer: id,
    picked: framework,
    parts: shallowCopyEach(parts),
    standings,
    passed,
    reason: precedence ?? null,
  }
  pushAndDropOldest(m.ledger, decision, MAX_LOGGED_ALLOCATION_DECISIONS)
  ctx.note?.({ kind: 'offerMade', decision, allocator: m.allocator, isFirstInRound })
}

/**
 * Runs the periodic allocation round. Rounds occur at fixed intervals from the time the master became the leader,
 * regardless of when frameworks ask for offers.
 */
export function runPeriodicAllocation(m: MesosMasterState, ctx: MesosHandlerContext): void {
  ctx.setTimer({ kind: 'allocate', epoch: m.epoch }, m.interval_us, 'background')
  if (frameworksWantingOffers(m).length > 0) return allocateOrExplainNoOffer(m, ctx)
  ctx.note?.({ kind: 'noOffersWanted' })
}

/**
 * Called when the free resources or the waiting tasks have changed. Offers may now succeed again, so this resets the
 * count of unsuccessful offers (`fruitless`), which tells the simulation when to stop.
 */
export function onResourcesOrDemandChanged(m: MesosMasterState, ctx: MesosHandlerContext): void {
  m.fruitless = 0
  scheduleImmediateAllocation(m, ctx)
}

/**
 * Schedules an immediate allocation round. Does nothing in the Mesos architecture, which waits for its periodic round.
 */
export function scheduleImmediateAllocation(m: MesosMasterState, ctx: MesosHandlerContext): void {
  if (m.scheduler !== undefined) ctx.setTimer({ kind: 'allocateNow' }, 0, 'background')
}

/** Closes an offer that was answered or withdrawn. The caller must already have allocated or freed its resources. */
export function closeOffer(
  m: MesosMasterState,
  offer: UnansweredOffer,
  outcome: 'accepted' | 'declined' | 'rescinded' | 'conflict',
  ctx: MesosHandlerContext,
  conflicts: readonly TaskLaunch[] = [],
): void {
  cancelTimerIfSet(offer.timer, ctx)
  const where = conflicts.map(({ task, agent }) => ({ task, agent }))
  ctx.reply(offer.operation, where.length === 0 ? { outcome } : { outcome, conflicts: where })
  m.offers = m.offers.filter(({ id }) => id !== offer.id)
}

/** Frees an offer's resources and closes the offer, without notifying the framework. */
export function rescindOfferSilently(m: MesosMasterState, offer: UnansweredOffer, ctx: MesosHandlerContext): void {
  for (const part of offer.parts) markOfferedResourcesFree(m, offer.framework, part)
  closeOffer(m, offer, 'rescinded', ctx)
}

/** Withdraws an offer that is no longer valid and notifies the framework. */
export function rescindOffer(m: MesosMasterState, offer: UnansweredOffer, ctx: MesosHandlerContext): void {
  rescindOfferSilently(m, offer, ctx)
  ctx.send(offer.framework, { kind: 'rescind', offer: offer.id, again: false })
  ctx.note?.({ kind: 'offerRescinded', framework: offer.framework })
}

/** Stops offering these resources to the framework for `refuse_us`. Each decline creates its own filter. */
export function addOfferFilter(
  m: MesosMasterState,
  framework: string,
  parts: OfferedResourceList,
  refuse_us: number,
  ctx: MesosHandlerContext,
): void {
  const entry = m.frameworks[framework] as FrameworkTrackedByMaster
  if (refuse_us === 0 || parts.length === 0) return
  const id = m.nextId++
  for (const { agent, ...part } of parts) {
    entry.filters[agent] ??= []
    entry.filters[agent].push({ id, ...copyResources(part) })
  }
  // As in Mesos, a filter lasts at least until the next allocation round, so that another framework gets a turn.
  const lasts_us = Math.max(refuse_us, m.interval_us)
  ctx.setTimer({ kind: 'filterEnds', framework, filter: id }, lasts_us, 'background')
}

/** Removes an expired filter. This triggers no allocation; the next round considers the framework again. */
export function onOfferFilterExpired(
  m: MesosMasterState,
  framework: string,
  filter: number,
  ctx: MesosHandlerContext,
): void {
  const filters = m.frameworks[framework]?.filters ?? {}
  const agents = Object.keys(filters).filter((agent) => filters[agent]?.some(({ id }) => id === filter))
  const open: string[] = []
  for (const agent of agents) {
    const left = (filters[agent] as OfferFilter[]).filter(({ id }) => id !== filter)
    if (left.length > 0) filters[agent] = left
    else {
      delete filters[agent]
      open.push(agent)
    }
  }
  ctx.note?.({
    kind: 'filterExpired',
    framework,
    agents: open,
    wantsOffers: m.frameworks[framework]?.suppressed === false,
  })
}
