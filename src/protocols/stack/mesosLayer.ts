import { say } from '../../engine/kernel/role.ts'
import { MASTER } from '../mapreduce/state.ts'
import type { MesosMessage } from '../mesos/messages.ts'
import type { milestones } from '../mesos/milestones.ts'
import type { MesosState } from '../mesos/state.ts'
import { type AnyRole, around, withoutMilestones } from './handovers.ts'
import { HADOOP, MAPREDUCE } from './names.ts'

const KEPT_MILESTONES: readonly (keyof typeof milestones)[] = ['markDead']

/** Mesos in the stack: an agent tells the jobtracker when one of Hadoop's tasks has its room, the scheduler when one is lost. */
export function mesosRole(lab: AnyRole): AnyRole {
  return around<MesosState>(lab, (state, { kind, input, asAlone }, ctx) => {
    const message = kind === 'message' ? (input as MesosMessage) : undefined
    const count = () =>
      state.role === 'agent' ? state.tasks.length : state.role === 'framework' ? state.queue.length : 0
    const before = count()
    asAlone(withoutMilestones(ctx, KEPT_MILESTONES))
    // What was repeated or came too late has added no task.
    if (count() <= before) return
    if (message?.kind === 'runTask' && message.launch.framework === HADOOP)
      ctx.hand(MAPREDUCE, MASTER, { do: 'launched', slot: message.launch.task, machine: ctx.self as string })
    else if (message?.kind === 'statusUpdate' && ctx.self === HADOOP)
      ctx.hand(MAPREDUCE, MASTER, { do: 'lost', slot: message.update.task, machine: message.agent })
    else return
    ctx.explain?.({ sends: say`notifies the jobtracker` })
  })
}
