import { changedValueInSentence, messageInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatShortList, type MesosContext, type OfferPayload } from '../messages.ts'
import { mesosMilestones } from '../milestones.ts'
import { type AgentResources, formatResources, sumResources } from '../resources.ts'
import {
  type FrameworkState,
  MAX_REMEMBERED_OFFERS,
  type MesosTaskPlacement,
  pushAndDropOldest,
  type ReceivedOffer,
} from '../state.ts'
import { decisionTimeForOffer, markJobsPlanned, startOfferDecision } from './decisionTime.ts'
import { updateLocalityWaitTimers } from './delayScheduling.ts'
import { planTaskLaunches } from './placement.ts'
import { markTaskLaunched, narrateTaskLaunches, shouldSuppressOffers, suppressOffers } from './queue.ts'
import { sendOfferReply } from './replies.ts'

/**
 * `f.resourceOffer(offer)`: the framework chooses tasks for an offer. This is the second level of two-level scheduling.
 */
export function onResourceOffer(f: FrameworkState, offered: OfferPayload, ctx: MesosContext): void {
  const { offer, parts, tasks } = offered
  if (f.seen.includes(offer)) {
    ctx.announce?.({
      says: say`Framework ${nodeInSentence(ctx.self)} ignores a duplicate of an earlier offer`,
      routine: true,
    })
    return
  }
  pushAndDropOldest(f.seen, offer, MAX_REMEMBERED_OFFERS)
  if (tasks !== undefined) return launchAssignedTasks(f, offer, tasks, ctx)
  if (f.policy === 'manual') {
    f.offers.push({ id: offer, parts: parts.map((part) => ({ ...part })) })
    ctx.announce?.({
      line: 'offer.pick',
      value: 'you decide',
      says: say`Framework ${nodeInSentence(ctx.self)} is offered ${changedValueInSentence(formatResources(sumResources(parts)))} on ${formatAgents(parts)}. You are its scheduler, so you decide how to answer`,
      milestone: mesosMilestones.awaitUser(ctx.self),
    })
    return
  }
  const think_us = decisionTimeForOffer(f, parts)
  if (think_us === 0 && f.offers.length === 0) return answerOffer(f, offered, ctx)
  f.offers.push({ id: offer, parts: parts.map((part) => ({ ...part })) })
  ctx.explain?.({
    line: 'offer.think',
    value: `${think_us / 1e6} s`,
    says: say`Framework ${nodeInSentence(ctx.self)} sees ${formatResources(sumResources(parts))} available on ${formatAgents(parts)} and ${changedValueInSentence(`needs ${think_us / 1e6} s to decide`)}`,
  })
  if (f.offers.length === 1) startOfferDecision(f, ctx)
}

/** Answers the oldest offer after its decision time has elapsed, then starts deciding on the next offer. */
export function onOfferDecided(f: FrameworkState, offer: number, ctx: MesosContext): void {
  const held = f.offers.find(({ id }) => id === offer) as ReceivedOffer
  const parts = held.parts.map((part) => ({ ...part }))
  f.offers = f.offers.filter(({ id }) => id !== offer)
  markJobsPlanned(f, parts)
  answerOffer(f, { offer, parts, again: false }, ctx)
  startOfferDecision(f, ctx)
}

function answerOffer(f: FrameworkState, { offer, parts, again }: OfferPayload, ctx: MesosContext): void {
  const decision = planTaskLaunches(f, parts)
  const { launches, waiting, atLimit } = decision
  const refuse_us = atLimit && launches.length > 0 ? 0 : f.refuse_us
  if (launches.length > 0) {
    const sent = launches.map(({ task, agent }) => markTaskLaunched(f, task, agent, offer, ctx))
    sendOfferReply(f, { kind: 'accept', offers: [offer], launches: sent, refuse_us }, ctx)
    narrateTaskLaunches(launches, shouldSuppressOffers(f) && !f.suppressed, ctx, f.scheduler)
  } else {
    sendOfferReply(f, { kind: 'decline', offers: [offer], agents: null, refuse_us, again }, ctx)
    explainDecline(f, parts, waiting, ctx)
  }
  updateLocalityWaitTimers(f, decision, ctx)
  if (shouldSuppressOffers(f)) suppressOffers(f, ctx)
}

/** Launches the tasks that the global scheduler has assigned, if they are still waiting. */
function launchAssignedTasks(
  f: FrameworkState,
  offer: number,
  tasks: readonly MesosTaskPlacement[],
  ctx: MesosContext,
): void {
  const launches = tasks.filter(({ task }) => f.tasks[task]?.state === 'waiting')
  const sent = launches.map(({ task, agent }) => markTaskLaunched(f, task, agent, offer, ctx))
  sendOfferReply(f, { kind: 'accept', offers: [offer], launches: sent, refuse_us: 0 }, ctx)
  narrateTaskLaunches(launches, shouldSuppressOffers(f) && !f.suppressed, ctx, f.scheduler)
  if (shouldSuppressOffers(f)) suppressOffers(f, ctx)
}

function explainDecline(
  f: FrameworkState,
  parts: readonly AgentResources[],
  waiting: readonly string[],
  ctx: MesosContext,
): void {
  if (ctx.announce === undefined) return
  const refused = say`${messageInSentence(`decline(${formatAgents(parts)})`)}`
  const first = f.tasks[waiting[0] ?? '']
  ctx.announce({
    line: 'offer.pick',
    value: waiting.length > 0 ? 'no preferred agent' : 'no task fits',
    says:
      first !== undefined
        ? say`Framework ${nodeInSentence(ctx.self)} waits for agent ${first.prefers.join(' or ')}, where the input of ${waiting[0] as string} is stored`
        : f.queue.length === 0
          ? say`Framework ${nodeInSentence(ctx.self)} has no waiting tasks`
          : say`Framework ${nodeInSentence(ctx.self)} has no task that fits the offer of ${formatResources(sumResources(parts))} on ${formatAgents(parts)}`,
    sends: say`replies with ${refused}`,
    milestone: mesosMilestones.decline(ctx.self),
  })
}

function formatAgents(parts: readonly AgentResources[]): string {
  return formatShortList(parts.map(({ agent }) => agent))
}
