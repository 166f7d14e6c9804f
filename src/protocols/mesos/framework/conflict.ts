import { changeSegment, nodeSegment, say } from '../../../engine/kernel/role.ts'
import { type MesosContext, type MesosMessage, shortList } from '../messages.ts'
import type { FrameworkState, Task } from '../state.ts'
import { askAgain } from './queue.ts'

/**
 * Shared state only: requeues tasks whose resources another framework took first. The tasks never ran, so the attempt
 * does not count.
 */
export function conflicted(
  f: FrameworkState,
  { offer, tasks }: Extract<MesosMessage, { kind: 'conflict' }>,
  ctx: MesosContext,
): void {
  const back = tasks.filter((name) => f.tasks[name]?.state === 'staging' && f.tasks[name]?.offer === offer)
  for (const name of back) {
    const task = f.tasks[name] as Task
    task.state = 'waiting'
    task.attempt--
  }
  f.queue.unshift(...back)
  const says = say`Framework ${nodeSegment(ctx.self)} chose resources that were already taken, so it ${changeSegment(`puts ${shortList(back)} back in its queue`)}`
  if (back.length > 0) return askAgain(f, says, ctx)
  ctx.announce?.({
    says: say`Framework ${nodeSegment(ctx.self)} has already handled this conflict and ignores the message`,
    routine: true,
  })
}
