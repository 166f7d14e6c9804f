import { callSegment, changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { type MesosContext, type Offered, shortList } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { type Part, sum, words } from '../resources.ts'
import { type FrameworkState, MEMORY, type Placement, type ReceivedOffer, remember } from '../state.ts'
import { reply } from './answers.ts'
import { plan } from './placement.ts'
import { explainLaunches, isIdle, launch, suppress } from './queue.ts'
import { planned, think, thinkingTime } from './thinking.ts'
import { noteWaits } from './waits.ts'

/**
 * `f.resourceOffer(offer)`: the framework chooses tasks for an offer. This is the second level of two-level scheduling.
 */
export function resourceOffer(f: FrameworkState, offered: Offered, ctx: MesosContext): void {
  const { offer, parts, tasks } = offered
  if (f.seen.includes(offer)) {
    ctx.announce?.({
      says: say`Framework ${nodeSegment(ctx.self)} ignores a duplicate of an earlier offer`,
      routine: true,
    })
    return
  }
  remember(f.seen, offer, MEMORY)
  if (tasks !== undefined) return launchAsTold(f, offer, tasks, ctx)
  if (f.policy === 'manual') {
    f.offers.push({ id: offer, parts: parts.map((part) => ({ ...part })) })
    ctx.announce?.({
      line: 'offer.pick',
      value: 'you decide',
      says: say`Framework ${nodeSegment(ctx.self)} is offered ${changeSegment(words(sum(parts)))} on ${agentsInWords(parts)}. You are its scheduler, so you decide how to answer`,
      milestone: milestones.awaitUser(ctx.self),
    })
    return
  }
  const think_us = thinkingTime(f, parts)
  if (think_us === 0 && f.offers.length === 0) return answer(f, offered, ctx)
  f.offers.push({ id: offer, parts: parts.map((part) => ({ ...part })) })
  ctx.explain?.({
    line: 'offer.think',
    value: `${think_us / 1e6} s`,
    says: say`Framework ${nodeSegment(ctx.self)} sees ${words(sum(parts))} available on ${agentsInWords(parts)} and ${changeSegment(`needs ${think_us / 1e6} s to decide`)}`,
  })
  if (f.offers.length === 1) think(f, ctx)
}

/** Answers the oldest offer after its decision time has elapsed, then starts deciding on the next offer. */
export function thoughtOver(f: FrameworkState, offer: number, ctx: MesosContext): void {
  const held = f.offers.find(({ id }) => id === offer) as ReceivedOffer
  const parts = held.parts.map((part) => ({ ...part }))
  f.offers = f.offers.filter(({ id }) => id !== offer)
  planned(f, parts)
  answer(f, { offer, parts, again: false }, ctx)
  think(f, ctx)
}

function answer(f: FrameworkState, { offer, parts, again }: Offered, ctx: MesosContext): void {
  const decision = plan(f, parts)
  const { launches, waiting, atLimit } = decision
  const refuse_us = atLimit && launches.length > 0 ? 0 : f.refuse_us
  if (launches.length > 0) {
    const sent = launches.map(({ task, agent }) => launch(f, task, agent, offer, ctx))
    reply(f, { kind: 'accept', offers: [offer], launches: sent, refuse_us }, ctx)
    explainLaunches(launches, isIdle(f) && !f.suppressed, ctx, f.scheduler)
  } else {
    reply(f, { kind: 'decline', offers: [offer], agents: null, refuse_us, again }, ctx)
    explainDecline(f, parts, waiting, ctx)
  }
  noteWaits(f, decision, ctx)
  if (isIdle(f)) suppress(f, ctx)
}

/** Launches the tasks that the global scheduler has assigned, if they are still waiting. */
function launchAsTold(f: FrameworkState, offer: number, tasks: readonly Placement[], ctx: MesosContext): void {
  const launches = tasks.filter(({ task }) => f.tasks[task]?.state === 'waiting')
  const sent = launches.map(({ task, agent }) => launch(f, task, agent, offer, ctx))
  reply(f, { kind: 'accept', offers: [offer], launches: sent, refuse_us: 0 }, ctx)
  explainLaunches(launches, isIdle(f) && !f.suppressed, ctx, f.scheduler)
  if (isIdle(f)) suppress(f, ctx)
}

function explainDecline(
  f: FrameworkState,
  parts: readonly Part[],
  waiting: readonly string[],
  ctx: MesosContext,
): void {
  if (ctx.announce === undefined) return
  const refused = say`${callSegment(`decline(${agentsInWords(parts)})`)}`
  const first = f.tasks[waiting[0] ?? '']
  ctx.announce({
    line: 'offer.pick',
    value: waiting.length > 0 ? 'no preferred agent' : 'no task fits',
    says:
      first !== undefined
        ? say`Framework ${nodeSegment(ctx.self)} waits for agent ${first.prefers.join(' or ')}, where the input of ${waiting[0] as string} is stored`
        : f.queue.length === 0
          ? say`Framework ${nodeSegment(ctx.self)} has no waiting tasks`
          : say`Framework ${nodeSegment(ctx.self)} has no task that fits the offer of ${words(sum(parts))} on ${agentsInWords(parts)}`,
    sends: say`replies with ${refused}`,
    milestone: milestones.decline(ctx.self),
  })
}

function agentsInWords(parts: readonly Part[]): string {
  return shortList(parts.map(({ agent }) => agent))
}
