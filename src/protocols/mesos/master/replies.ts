import { changedValueInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { masterAsSentenceSubject } from '../masterSubject.ts'
import {
  formatMesosTask,
  formatShortList,
  formatTaskLaunches,
  type MesosContext,
  type MesosMessage,
} from '../messages.ts'
import { mesosMilestones } from '../milestones.ts'
import type { MesosMutationFlags } from '../mutations.ts'
import {
  type AgentResources,
  copyResources,
  formatResources,
  isLargeEnoughToOffer,
  NO_RESOURCES,
  resourcesEqual,
  resourcesFit,
  subtractResources,
  sumResources,
} from '../resources.ts'
import { doesTaskStillFitOnAgent, reportSharedStateConflicts } from '../schedulers/sharedState.ts'
import {
  MAX_REMEMBERED_OFFERS,
  type MesosMasterState,
  pushAndDropOldest,
  type TaskLaunch,
  type UnansweredOffer,
} from '../state.ts'
import { sendTaskLaunch } from './agents.ts'
import {
  addOfferFilter,
  allocateResources,
  closeOffer,
  onClusterChanged,
  scheduleImmediateAllocation,
  withdrawOffer,
} from './allocation.ts'
import {
  allocateTaskFromOffer,
  doOffersLockResources,
  isFrameworkActive,
  markOfferedResourcesFree,
} from './allocationState.ts'
import { describeEqualShares, describeUnfairShare } from './fairness.ts'
import { applySuppressOrRevive } from './frameworks.ts'

type ReplyOfKind<K extends 'accept' | 'decline'> = Extract<MesosMessage, { kind: K }>

/**
 * `master.accept(f, tasks)`: allocates resources to the tasks and treats the rest of the offer as declined (NSDI 2011,
 * section 3.1).
 */
export function onOfferAccepted(
  m: MesosMasterState,
  framework: string,
  answer: ReplyOfKind<'accept'>,
  { recordsAllocations }: MesosMutationFlags,
  ctx: MesosContext,
): void {
  const open = openOffers(m, framework, answer.offers)
  if (open.length === 0) return rejectLateAccept(m, framework, answer, ctx)
  const pool = mergeOffersByAgent(open)
  const launched = answer.launches.filter((launch) => tryLaunch(m, pool, launch, recordsAllocations, ctx))
  const rest = [...pool.values()].filter((part) => !resourcesEqual(part, NO_RESOURCES))
  for (const part of rest) markOfferedResourcesFree(m, framework, part)
  const refused = answer.launches.filter((launch) => !launched.includes(launch))
  const conflicts = doOffersLockResources(m) ? [] : refused
  for (const offer of open) {
    closeOffer(m, offer, outcomeOf(launched, conflicts), ctx, conflicts)
    pushAndDropOldest(m.accepted, offer.id, MAX_REMEMBERED_OFFERS)
  }
  if (conflicts.length === 0) addOfferFilter(m, framework, rest.filter(isLargeEnoughToOffer), answer.refuse_us, ctx)
  m.fruitless = launched.length > 0 ? 0 : m.fruitless + 1
  ctx.explain?.({ line: 'accept.book', value: formatResources(sumResources(launched)) })
  ctx.explain?.({
    line: 'accept.run',
    value: formatTaskLaunches(launched),
    says:
      launched.length === 0
        ? refused.length > 0 && !doOffersLockResources(m)
          ? say`${masterAsSentenceSubject(ctx.self)} rejects ${nodeInSentence(framework)}’s tasks, because the chosen resources are no longer free`
          : say`${masterAsSentenceSubject(ctx.self)} frees the offered resources, because ${nodeInSentence(framework)} launched no tasks`
        : say`${masterAsSentenceSubject(ctx.self)} allocates ${changedValueInSentence(formatResources(sumResources(launched)))} to ${nodeInSentence(framework)}${describeAllocationEffect(m, framework, launched, rest)}`,
    ...(launched.length > 0
      ? {
          sends:
            launched.length > 2
              ? say`sends ${launched.length} tasks to the agents`
              : say`sends ${launched.map(({ task, agent }) => `${formatMesosTask(task)} to ${agent}`).join(' and ')}`,
        }
      : {}),
  })
  if (doOffersLockResources(m)) refuseLaunches(m, refused, ctx)
  else reportSharedStateConflicts(framework, answer.offers[0] as number, refused, ctx)
  scheduleImmediateAllocation(m, ctx)
}

function outcomeOf(launched: readonly TaskLaunch[], conflicts: readonly TaskLaunch[]) {
  if (launched.length > 0) return 'accepted'
  return conflicts.length > 0 ? 'conflict' : 'declined'
}

/**
 * Returns an optional clause for the narration of an allocation, about the resulting shares or the unused resources.
 */
function describeAllocationEffect(
  m: MesosMasterState,
  framework: string,
  launched: readonly TaskLaunch[],
  rest: readonly AgentResources[],
): string {
  if (m.scheduler !== undefined) return ''
  return (
    describeEqualShares(m, framework) ??
    describeUnfairShare(m, framework, launched) ??
    (rest.length === 0 ? '' : ` and frees the remaining ${formatResources(sumResources(rest))}`)
  )
}

function openOffers(m: MesosMasterState, framework: string, ids: readonly number[]): UnansweredOffer[] {
  return m.offers.filter((offer) => offer.framework === framework && ids.includes(offer.id))
}

/** Returns the total resources of the offers, by agent. */
function mergeOffersByAgent(offers: readonly UnansweredOffer[]): Map<string, AgentResources> {
  const pool = new Map<string, AgentResources>()
  for (const { agent, ...part } of offers.flatMap(({ parts }) => parts)) {
    const before = pool.get(agent)
    pool.set(agent, { agent, ...sumResources(before === undefined ? [part] : [before, part]) })
  }
  return pool
}

/**
 * Records a task's allocation and sends the task to its agent. Returns false if the task does not fit the available
 * resources.
 */
function tryLaunch(
  m: MesosMasterState,
  pool: Map<string, AgentResources>,
  launch: TaskLaunch,
  recordsAllocations: boolean,
  ctx: MesosContext,
): boolean {
  const part = pool.get(launch.agent)
  if (
    part === undefined ||
    !resourcesFit(launch, part) ||
    (!doOffersLockResources(m) && !doesTaskStillFitOnAgent(m, launch))
  )
    return false
  if (!recordsAllocations) {
    sendTaskLaunch(m, launch, ctx)
    return true
  }
  pool.set(launch.agent, { agent: launch.agent, ...subtractResources(part, launch) })
  const { framework, task, job, attempt, duration_us } = launch
  allocateTaskFromOffer(m, launch.agent, {
    framework,
    task,
    job,
    attempt,
    ...copyResources(launch),
    duration_us,
    state: 'staging',
    missing: 0,
  })
  sendTaskLaunch(m, launch, ctx)
  return true
}

/** Rejects the launches of an accept that arrived after its offer was withdrawn. A duplicate accept is ignored. */
function rejectLateAccept(
  m: MesosMasterState,
  framework: string,
  { offers, launches }: ReplyOfKind<'accept'>,
  ctx: MesosContext,
): void {
  if (!isFrameworkActive(m, framework) || offers.every((id) => m.accepted.includes(id))) {
    ctx.announce?.({
      says: say`${masterAsSentenceSubject(ctx.self)} ignores a duplicate or outdated reply from ${nodeInSentence(framework)}`,
      routine: true,
    })
    return
  }
  ctx.explain?.({
    line: 'accept.book',
    value: 'offer still open',
    outcome: false,
    says: say`${masterAsSentenceSubject(ctx.self)} rejects ${nodeInSentence(framework)}’s reply, because the offer is no longer open`,
  })
  refuseLaunches(m, launches, ctx)
}

/** Reports rejected launches to their framework as lost tasks. */
function refuseLaunches(m: MesosMasterState, launches: readonly TaskLaunch[], ctx: MesosContext): void {
  for (const { framework, task, attempt, agent } of launches) {
    const update = { framework, task, attempt, state: 'lost' } as const
    ctx.send(framework, { kind: 'statusUpdate', session: null, agent, update })
  }
  const [first] = launches
  if (first === undefined || !isFrameworkActive(m, first.framework)) return
  ctx.explain?.({
    sends: say`tells ${nodeInSentence(first.framework)} that ${formatShortList(launches.map(({ task }) => task))} cannot run`,
  })
}

/**
 * `master.decline(f, offer)`: frees the resources for other frameworks, and stops offering them to this framework for a
 * while.
 */
export function onOfferDeclined(
  m: MesosMasterState,
  framework: string,
  answer: ReplyOfKind<'decline'>,
  { freesDeclined }: MesosMutationFlags,
  ctx: MesosContext,
): void {
  const refused: AgentResources[] = []
  for (const offer of openOffers(m, framework, answer.offers)) {
    const isRefused = ({ agent }: AgentResources) => answer.agents === null || answer.agents.includes(agent)
    refused.push(...offer.parts.filter(isRefused))
    offer.parts = offer.parts.filter((part) => !isRefused(part))
    if (offer.parts.length === 0) closeOffer(m, offer, 'declined', ctx)
  }
  if (refused.length === 0) {
    ctx.announce?.({
      says: say`${masterAsSentenceSubject(ctx.self)} ignores the decline message, because the offer is no longer open`,
      routine: true,
    })
    return
  }
  if (freesDeclined) for (const part of refused) markOfferedResourcesFree(m, framework, part)
  addOfferFilter(
    m,
    framework,
    refused.map((part) => ({ ...part })),
    answer.refuse_us,
    ctx,
  )
  m.fruitless++
  const where = formatShortList(refused.map(({ agent }) => agent))
  ctx.explain?.({ line: 'decline.back', value: formatResources(sumResources(refused)) })
  ctx.explain?.({
    line: 'decline.filter',
    value: answer.refuse_us === 0 ? 'none' : `${answer.refuse_us / 1e6} s`,
    says:
      answer.refuse_us === 0
        ? say`${masterAsSentenceSubject(ctx.self)} ${changedValueInSentence('frees the resources')} that ${nodeInSentence(framework)} declined on ${where}`
        : say`${masterAsSentenceSubject(ctx.self)} ${changedValueInSentence('frees the declined resources')} on ${where} and sets a filter: it will not offer them to ${nodeInSentence(framework)} for ${answer.refuse_us / 1e6} s`,
  })
}

/** Rescinds an offer that the framework has not answered in time (NSDI 2011, section 3.2.3). */
export function onOfferTimeout(m: MesosMasterState, id: number, ctx: MesosContext): void {
  const offer = m.offers.find((offer) => offer.id === id)
  if (offer === undefined) return
  const { framework } = offer
  const parts = offer.parts.map((part) => ({ ...part }))
  withdrawOffer(m, offer, ctx)
  // Skip the unresponsive framework for one round. Otherwise it would get the same offer forever, and the other
  // frameworks would starve.
  if (isFrameworkActive(m, framework)) addOfferFilter(m, framework, parts, m.interval_us, ctx)
  m.fruitless++
  ctx.send(framework, { kind: 'rescind', offer: id, again: offer.again })
  ctx.announce?.({
    line: 'rescind.back',
    value: framework,
    says: say`${masterAsSentenceSubject(ctx.self)} ${changedValueInSentence('withdraws the offer')}, because ${nodeInSentence(framework)} did not answer in time`,
    sends: say`notifies ${nodeInSentence(framework)}`,
    milestone: mesosMilestones.rescindOffer(framework),
  })
}

export function onSuppressOffers(
  m: MesosMasterState,
  framework: string,
  sequenceNumber: number,
  ctx: MesosContext,
): void {
  const entry = m.frameworks[framework]
  if (entry?.state !== 'active' || sequenceNumber <= entry.wishes) return explainOutdatedRequest(framework, ctx)
  applySuppressOrRevive(entry, { suppressed: true, wishes: sequenceNumber })
  m.fruitless = 0
  ctx.announce?.({
    line: 'suppress.note',
    value: framework,
    says: say`${masterAsSentenceSubject(ctx.self)} ${changedValueInSentence('stops making offers')} to ${nodeInSentence(framework)}, because ${nodeInSentence(framework)} asked it to stop`,
    routine: true,
  })
}

/** Resumes offers to a framework and clears its filters. */
export function onReviveOffers(
  m: MesosMasterState,
  framework: string,
  sequenceNumber: number,
  ctx: MesosContext,
): void {
  const entry = m.frameworks[framework]
  if (entry?.state !== 'active' || sequenceNumber <= entry.wishes) return explainOutdatedRequest(framework, ctx)
  // The message shows that the framework is reachable again, for example after a long network partition.
  entry.silent = 0
  applySuppressOrRevive(entry, { suppressed: false, wishes: sequenceNumber })
  ctx.explain?.({
    line: 'revive.note',
    value: framework,
    says: say`Offers to ${nodeInSentence(framework)} ${changedValueInSentence('resume')}`,
  })
  onClusterChanged(m, ctx)
  allocateResources(m, ctx)
}

function explainOutdatedRequest(framework: string, ctx: MesosContext): void {
  ctx.announce?.({
    says: say`${masterAsSentenceSubject(ctx.self)} ignores an outdated request from ${nodeInSentence(framework)}, because it already has newer information from that framework`,
    routine: true,
  })
}
