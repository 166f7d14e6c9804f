import { changedValueInSentence, nodeInSentence, say } from '../../../engine/kernel/role.ts'
import { formatShortList, type MesosContext, type MesosMessage } from '../messages.ts'
import type { FrameworkState, FrameworkTask } from '../state.ts'
import { reviveOffers } from './queue.ts'

/**
 * Shared state only: requeues tasks whose resources another framework took first. The tasks never ran, so the attempt
 * does not count.
 */
export function onSharedStateConflict(
  f: FrameworkState,
  { offer, tasks }: Extract<MesosMessage, { kind: 'conflict' }>,
  ctx: MesosContext,
): void {
  const requeued = tasks.filter((name) => f.tasks[name]?.state === 'staging' && f.tasks[name]?.offer === offer)
  for (const name of requeued) {
    const task = f.tasks[name] as FrameworkTask
    task.state = 'waiting'
    task.attempt--
  }
  f.queue.unshift(...requeued)
  const says = say`Framework ${nodeInSentence(ctx.self)} chose resources that were already taken, so it ${changedValueInSentence(`puts ${formatShortList(requeued)} back in its queue`)}`
  if (requeued.length > 0) return reviveOffers(f, says, ctx)
  ctx.announce?.({
    says: say`Framework ${nodeInSentence(ctx.self)} has already handled this conflict and ignores the message`,
    routine: true,
  })
}
