import { idsOfItems } from '../../../engine/text/collections.ts'
import type { MesosHandlerContext } from '../facts.ts'
import type { MesosCommandOf } from '../messages.ts'
import {
  NO_RESOURCES,
  type OfferedResourceList,
  type ResourcesOnAgent,
  resourcesFit,
  resourcesNeededForLaunch,
  sumResourcesByAgent,
} from '../resources.ts'
import { createFrameworkTask } from '../scenario/specs.ts'
import { type FrameworkState, type ReceivedOffer, shallowCopyEach, type UserRequestedTaskLaunch } from '../state.ts'
import { discardOffers } from './decisionTime.ts'
import { markTaskLaunched } from './queue.ts'
import { sendOfferReply } from './replies.ts'

/** Launches the tasks that the user chose on the open offers, and declines the remaining resources. */
export function acceptOffersManually(
  f: FrameworkState,
  { launches, refuse_us, isOnArrival }: Omit<MesosCommandOf<'accept'>, 'do'>,
  ctx: MesosHandlerContext,
): void {
  if (f.offers.length === 0 && isOnArrival) {
    f.nextAnswer = { launches: shallowCopyEach(launches), refuse_us }
    return ctx.note?.({ kind: 'answerPrepared' })
  }
  if (f.offers.length === 0) return ctx.note?.({ kind: 'noOfferToAnswer' })
  const sent = launches.flatMap((launch) =>
    prepareTask(f, launch) ? [markTaskLaunched(f, launch.task, launch.agent, offerOf(f, launch.agent), ctx)] : [],
  )
  const offers = idsOfItems(f.offers)
  sendOfferReply(f, { kind: 'accept', offers, launches: sent, refuse_us: refuse_us ?? f.refuse_us }, ctx)
  discardOffers(f, () => true, ctx)
  ctx.note?.(sent.length > 0 ? { kind: 'tasksPlaced', launches: sent } : { kind: 'noTasksChosen' })
}

export function discardPreparedAnswer(f: FrameworkState): void {
  // A run without a prepared answer must not gain the field, because that would change its states.
  if (f.nextAnswer) f.nextAnswer = null
}

export function launchesFitOffer(
  f: FrameworkState,
  launches: readonly UserRequestedTaskLaunch[],
  parts: OfferedResourceList,
): boolean {
  const offered = sumResourcesByAgent(parts)
  const needed = launches.map((launch) => ({
    agent: launch.agent,
    ...(resourcesNeededForLaunch(launch, f.tasks[launch.task]) ?? NO_RESOURCES),
  }))
  return sumResourcesByAgent(needed)
    .entries()
    .every(([agent, needs]) => resourcesFit(needs, offered.get(agent) ?? NO_RESOURCES))
}

/**
 * Prepares a task that the user wants to launch, and creates it if it is new. Returns false if an existing task is not
 * waiting, or if a new task has no CPU or memory amount.
 */
function prepareTask(f: FrameworkState, { task: name, duration_us, ...given }: UserRequestedTaskLaunch): boolean {
  const known = f.tasks[name]
  const needs = resourcesNeededForLaunch(given, known)
  if (needs === undefined) return false
  if (known !== undefined && known.state !== 'waiting') return false
  f.tasks[name] = known
    ? { ...known, prefers: [...known.prefers], ...needs }
    : createFrameworkTask({ name, job: null, ...needs, duration_us, prefers: [] })
  return true
}

/**
 * Returns the ID of the offer that includes the agent. Falls back to the first offer; the master will then reject the
 * launch.
 */
function offerOf(f: FrameworkState, agent: string): number {
  const found = f.offers.find(({ parts }) => parts.some((part) => part.agent === agent)) ?? f.offers[0]
  return (found as ReceivedOffer).id
}

/** Declines all open offers, or only their resources on the given agents. */
export function declineOffersManually(
  f: FrameworkState,
  { agents, refuse_us }: MesosCommandOf<'decline'>,
  ctx: MesosHandlerContext,
): void {
  const isDeclined = (part: ResourcesOnAgent) => agents === null || agents.includes(part.agent)
  const affected = f.offers.filter(({ parts }) => parts.some(isDeclined))
  if (affected.length === 0) return ctx.note?.({ kind: 'noOfferToAnswer' })
  const offers = idsOfItems(affected)
  sendOfferReply(f, { kind: 'decline', offers, agents, refuse_us: refuse_us ?? f.refuse_us, again: false }, ctx)
  discardOffers(f, ({ parts }) => parts.every(isDeclined), ctx)
  f.offers = f.offers.map((offer) => ({
    ...offer,
    parts: shallowCopyEach(offer.parts.filter((part) => !isDeclined(part))),
  }))
  ctx.note?.({ kind: 'declinedByUser', agents })
}
