import { findById } from '../../../engine/text/collections.ts'
import type { MesosHandlerContext } from '../facts.ts'
import type { OfferPayload } from '../messages.ts'
import {
  type FrameworkState,
  MAX_OFFER_IDS_FOR_DEDUPLICATION,
  type MesosTaskPlacement,
  pushAndDropOldest,
  type ReceivedOffer,
  shallowCopyEach,
} from '../state.ts'
import { decisionTimeForOffer, exemptJobsFromDecisionTime, startDecidingOnOldestOffer } from './decisionTime.ts'
import { updateDelaySchedulingTimers } from './delayScheduling.ts'
import { acceptOffersManually, discardPreparedAnswer, launchesFitOffer } from './manualReplies.ts'
import { planTaskLaunches } from './placement.ts'
import { markTaskLaunched, shouldSuppressOffers, suppressOffers } from './queue.ts'
import { sendOfferReply } from './replies.ts'

/**
 * `f.resourceOffer(offer)`: the framework chooses tasks for an offer. This is the second level of two-level scheduling.
 */
export function onResourceOffer(f: FrameworkState, offered: OfferPayload, ctx: MesosHandlerContext): void {
  const { offer, parts, tasks } = offered
  if (f.seen.includes(offer)) return ctx.note?.({ kind: 'duplicateOfferIgnored' })
  pushAndDropOldest(f.seen, offer, MAX_OFFER_IDS_FOR_DEDUPLICATION)
  if (tasks !== undefined) return launchAssignedTasks(f, offer, tasks, ctx)
  const answer = f.nextAnswer
  discardPreparedAnswer(f)
  // If the offer that the user answered was lost, this offer can contain other resources.
  if (answer && launchesFitOffer(f, answer.launches, parts)) {
    f.offerAnsweredByUser = offer
    f.offers.push({ id: offer, parts: shallowCopyEach(parts) })
    return acceptOffersManually(f, answer, ctx)
  }
  if (f.declinesWhenIdle && f.queue.length === 0) return answerOffer(f, offered, ctx)
  const isManual = f.policy === 'manual'
  const think_us = isManual ? 0 : decisionTimeForOffer(f, parts)
  if (!isManual && think_us === 0 && f.offers.length === 0) return answerOffer(f, offered, ctx)
  f.offers.push({ id: offer, parts: shallowCopyEach(parts) })
  if (isManual) return ctx.note?.({ kind: 'offerLeftToUser', parts })
  ctx.note?.({ kind: 'decisionStarted', parts, think_us })
  if (f.offers.length === 1) startDecidingOnOldestOffer(f, ctx)
}

/** Answers the oldest offer after its decision time has elapsed, then starts deciding on the next offer. */
export function onOfferDecisionTimeElapsed(f: FrameworkState, offer: number, ctx: MesosHandlerContext): void {
  const held = findById(f.offers, offer) as ReceivedOffer
  const parts = shallowCopyEach(held.parts)
  f.offers = f.offers.filter(({ id }) => id !== offer)
  exemptJobsFromDecisionTime(f, parts)
  answerOffer(f, { offer, parts, again: false }, ctx)
  startDecidingOnOldestOffer(f, ctx)
}

function answerOffer(f: FrameworkState, { offer, parts, again }: OfferPayload, ctx: MesosHandlerContext): void {
  const decision = planTaskLaunches(f, parts)
  const { launches, waiting, atLimit } = decision
  const [task] = waiting
  if (launches.length > 0) acceptOffer(f, offer, launches, atLimit ? 0 : f.refuse_us, ctx)
  else {
    sendOfferReply(f, { kind: 'decline', offers: [offer], agents: null, refuse_us: f.refuse_us, again }, ctx)
    if (task === undefined) ctx.note?.({ kind: 'declinedAsUnusable', parts, hasWaitingTasks: f.queue.length > 0 })
    else ctx.note?.({ kind: 'declinedForLocality', parts, task, prefers: [...(f.tasks[task]?.prefers ?? [])] })
  }
  updateDelaySchedulingTimers(f, decision, ctx)
  if (shouldSuppressOffers(f)) suppressOffers(f, ctx)
}

/** Launches the tasks that the global scheduler has assigned, if they are still waiting. */
function launchAssignedTasks(
  f: FrameworkState,
  offer: number,
  tasks: readonly MesosTaskPlacement[],
  ctx: MesosHandlerContext,
): void {
  acceptOffer(
    f,
    offer,
    tasks.filter(({ task }) => f.tasks[task]?.state === 'waiting'),
    0,
    ctx,
  )
  if (shouldSuppressOffers(f)) suppressOffers(f, ctx)
}

function acceptOffer(
  f: FrameworkState,
  offer: number,
  tasks: readonly MesosTaskPlacement[],
  refuse_us: number,
  ctx: MesosHandlerContext,
): void {
  const launches = tasks.map(({ task, agent }) => markTaskLaunched(f, task, agent, offer, ctx))
  sendOfferReply(f, { kind: 'accept', offers: [offer], launches, refuse_us }, ctx)
  ctx.note?.({
    kind: 'tasksPlaced',
    launches,
    willSuppress: shouldSuppressOffers(f) && !f.suppressed,
    scheduler: f.scheduler,
  })
}
