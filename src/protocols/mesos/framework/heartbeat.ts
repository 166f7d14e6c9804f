import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import type { Believed, MesosContext, MesosMessage, Offered } from '../messages.ts'
import type { FrameworkState } from '../state.ts'
import { copyOf } from './answers.ts'
import { resourceOffer } from './offers.ts'
import { handOver } from './queue.ts'
import { forgetOffers } from './thinking.ts'

/**
 * Answers the master's heartbeat, which lists the unanswered offers. The framework handles any offer that it never
 * received and resends any reply that was lost.
 */
export function heartbeat(
  f: FrameworkState,
  { offers, latest }: Extract<MesosMessage, { kind: 'heartbeat' }>,
  ctx: MesosContext,
): void {
  const isOpen = (id: number) => offers.some(({ offer }) => offer === id)
  // A newer offer may have overtaken this heartbeat, in which case the heartbeat does not list it.
  const mayBeOpen = (id: number) => id > latest || isOpen(id)
  forgetOffers(f, ({ id }) => !mayBeOpen(id), ctx)
  f.answers = f.answers.filter((answer) => answer.offers.some(mayBeOpen))
  const lost = f.answers.filter((answer) => answer.offers.some(isOpen))
  for (const answer of lost) ctx.send(f.master, copyOf(answer))
  const missed = offers.filter(({ offer }) => !f.seen.includes(offer))
  if (lost.length > 0) {
    ctx.explain?.({
      line: 'offer.reply',
      says: say`Framework ${nodeSegment(ctx.self)} learns from a heartbeat that the master has not received its reply to an offer`,
      sends: say`${changeSegment('resends the reply')}`,
    })
  } else if (missed.length === 0) {
    ctx.announce?.({ says: say`Framework ${nodeSegment(ctx.self)} answers the master’s heartbeat`, routine: true })
  }
  if (missed.length > 0)
    ctx.explain?.({
      says: say`Framework ${nodeSegment(ctx.self)} learns from a heartbeat about ${changeSegment('an offer that it had missed')}`,
    })
  for (const offer of missed) resourceOffer(f, copyOffer(offer), ctx)
  if (f.queue.length > 0) handOver(f, ctx)
  const { suppressed, wishes, instructed } = f
  f.instructed = false
  ctx.send(f.master, {
    kind: 'alive',
    suppressed,
    wishes,
    instructed,
    tasks: believedOf(f, String(ctx.self)),
  })
}

const copyOffer = ({ offer, parts, tasks, again }: Offered): Offered => ({
  offer,
  again,
  tasks: tasks?.map((one) => ({ ...one })),
  parts: parts.map((part) => ({ ...part })),
})

/** Returns the tasks that the framework considers staging or running. */
export function believedOf(f: FrameworkState, framework: string): Believed[] {
  return Object.entries(f.tasks).flatMap(([task, { state, attempt, agent, offer }]) =>
    state === 'staging' || state === 'running'
      ? [{ framework, task, attempt, agent: agent ?? '', offer: offer ?? 0, runs: state === 'running' }]
      : [],
  )
}
