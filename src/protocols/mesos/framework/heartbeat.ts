import { unwrapDraftForReading } from '../../../engine/record/draft.ts'
import { fastObjectEntries } from '../../../engine/record/sharedTable.ts'
import type { MesosHandlerContext } from '../facts.ts'
import { copyOfferPayload, type MesosMessageOf, type TaskBelievedActive } from '../messages.ts'
import type { FrameworkState } from '../state.ts'
import { discardOffers } from './decisionTime.ts'
import { onResourceOffer } from './offers.ts'
import { submitToGlobalScheduler } from './queue.ts'
import { copyOfferReply } from './replies.ts'

/**
 * Answers the master's heartbeat, which lists the unanswered offers. The framework handles any offer that it never
 * received and resends any reply that was lost.
 */
export function onMasterHeartbeat(
  f: FrameworkState,
  { offers, latest }: MesosMessageOf<'heartbeat'>,
  ctx: MesosHandlerContext,
): void {
  const isOpen = (id: number) => offers.some(({ offer }) => offer === id)
  // `latest` is the highest offer ID that the master had used when it sent this heartbeat. An offer with a higher ID
  // has overtaken the heartbeat, so it may be open although the heartbeat does not list it.
  const mayBeOpen = (id: number) => id > latest || isOpen(id)
  discardOffers(f, ({ id }) => !mayBeOpen(id), ctx)
  f.answers = f.answers.filter((answer) => answer.offers.some(mayBeOpen))
  const lost = f.answers.filter((answer) => answer.offers.some(isOpen))
  for (const answer of lost) ctx.send(f.master, copyOfferReply(answer))
  const missed = offers.filter(({ offer }) => !f.seen.includes(offer))
  ctx.note?.({ kind: 'heartbeatAnswered', hasLostReplies: lost.length > 0, hasMissedOffers: missed.length > 0 })
  for (const offer of missed) onResourceOffer(f, copyOfferPayload(offer), ctx)
  if (f.queue.length > 0) submitToGlobalScheduler(f, ctx)
  const { suppressed, wishes, instructed } = f
  f.instructed = false
  ctx.send(f.master, {
    kind: 'alive',
    suppressed,
    wishes,
    instructed,
    tasks: getTasksBelievedActive(f, String(ctx.self)),
  })
}

/** Returns the tasks that the framework has launched and that have not ended, as far as it knows. */
export function getTasksBelievedActive(f: FrameworkState, framework: string): TaskBelievedActive[] {
  return fastObjectEntries(unwrapDraftForReading(f.tasks))
    .filter(([, { state }]) => state === 'staging' || state === 'running')
    .map(([task, { state, attempt, agent, offer }]) => {
      return { framework, task, attempt, agent: agent ?? '', offer: offer ?? 0, runs: state === 'running' }
    })
}
