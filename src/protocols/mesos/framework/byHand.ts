import { callSegment, changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { type ManualLaunch, type MesosCommand, type MesosContext, shortList } from '../messages.ts'
import { milestones } from '../milestones.ts'
import { demandOf, type Part } from '../resources.ts'
import { newTask } from '../specs.ts'
import type { FrameworkState } from '../state.ts'
import { reply } from './answers.ts'
import { explainLaunches, launch } from './queue.ts'
import { forgetOffers } from './thinking.ts'

/** Launches the tasks that the user chose on the open offers, and declines the remaining resources. */
export function answerByHand(
  f: FrameworkState,
  { launches, refuse_us }: Extract<MesosCommand, { do: 'accept' }>,
  ctx: MesosContext,
): void {
  if (f.offers.length === 0) return nothingToAnswer(ctx)
  const sent = launches.flatMap((one) =>
    takesOn(f, one) ? [launch(f, one.task, one.agent, offerOf(f, one.agent), ctx)] : [],
  )
  const offers = f.offers.map(({ id }) => id)
  reply(f, { kind: 'accept', offers, launches: sent, refuse_us: refuse_us ?? f.refuse_us }, ctx)
  forgetOffers(f, () => true, ctx)
  if (sent.length > 0) return explainLaunches(sent, false, ctx)
  ctx.explain?.({
    line: 'offer.reply',
    says: say`You chose no tasks, so framework ${nodeSegment(ctx.self)} launches nothing`,
    sends: say`declines the offer`,
  })
}

/**
 * Creates or updates the task for a manual launch. Returns false unless the task is waiting, or is new and has resource
 * amounts.
 */
function takesOn(f: FrameworkState, { task: name, duration_us, ...given }: ManualLaunch): boolean {
  const known = f.tasks[name]
  const needs = demandOf(given, known)
  if (needs === undefined) return false
  if (known !== undefined) {
    if (known.state !== 'waiting') return false
    f.tasks[name] = { ...known, prefers: [...known.prefers], ...needs }
    return true
  }
  f.tasks[name] = newTask({ name, job: null, ...needs, duration_us, prefers: [] })
  return true
}

/**
 * Returns the ID of the offer that includes the agent. Falls back to the first offer; the master will then reject the
 * launch.
 */
function offerOf(f: FrameworkState, agent: string): number {
  const found = f.offers.find(({ parts }) => parts.some((part) => part.agent === agent)) ?? f.offers[0]
  return (found as { id: number }).id
}

/** Declines all open offers, or only their resources on the given agents. */
export function declineByHand(
  f: FrameworkState,
  { agents, refuse_us }: Extract<MesosCommand, { do: 'decline' }>,
  ctx: MesosContext,
): void {
  const refused = (part: Part) => agents === null || agents.includes(part.agent)
  const concerned = f.offers.filter(({ parts }) => parts.some(refused))
  if (concerned.length === 0) return nothingToAnswer(ctx)
  const offers = concerned.map(({ id }) => id)
  reply(f, { kind: 'decline', offers, agents, refuse_us: refuse_us ?? f.refuse_us, again: false }, ctx)
  forgetOffers(f, ({ parts }) => parts.every(refused), ctx)
  f.offers = f.offers.map((offer) => ({
    ...offer,
    parts: offer.parts.filter((part) => !refused(part)).map((part) => ({ ...part })),
  }))
  const what = agents === null ? 'decline' : `decline(${shortList(agents)})`
  ctx.announce?.({
    line: 'offer.reply',
    says: say`Framework ${nodeSegment(ctx.self)} declines ${changeSegment(agents === null ? 'the offer' : `the resources on ${shortList(agents)}`)} at your request`,
    sends: say`sends ${callSegment(what)} to the master`,
    milestone: milestones.decline(ctx.self),
  })
}

function nothingToAnswer(ctx: MesosContext): void {
  ctx.explain?.({ says: say`Framework ${nodeSegment(ctx.self)} has no open offer to answer` })
}
