import { type Sentence, say } from '../../engine/kernel/role.ts'
import { MASTER } from '../mapreduce/state.ts'
import type { MesosMessage } from '../mesos/messages.ts'
import type { milestones } from '../mesos/milestones.ts'
import type { MesosState } from '../mesos/state.ts'
import { type AnyRole, around, type StackContext, withoutMilestones } from './handovers.ts'
import { HADOOP, MAPREDUCE } from './names.ts'

const KEPT_MILESTONES: readonly (keyof typeof milestones)[] = ['markDead']

/**
 * Creates the Mesos role of the stack. An agent notifies the jobtracker when one of Hadoop's tasks starts, and Hadoop's
 * scheduler notifies it when a task is lost.
 */
export function mesosRole(lab: AnyRole): AnyRole {
  return around<MesosState>(lab, (state, { kind, input, runOriginal }, ctx) => {
    const message = kind === 'message' ? (input as MesosMessage) : undefined
    const count = () =>
      state.role === 'agent' ? state.tasks.length : state.role === 'framework' ? state.queue.length : 0
    const before = count()
    const layerContext = withoutMilestones(ctx, KEPT_MILESTONES)
    if (message?.kind === 'revive') withBriefRevive(layerContext, runOriginal)
    else runOriginal(layerContext)
    // A duplicate or outdated message adds no task, so there is nothing to report.
    if (count() <= before) return
    if (message?.kind === 'runTask' && message.launch.framework === HADOOP)
      ctx.handOver(MAPREDUCE, MASTER, { do: 'launched', slot: message.launch.task, machine: ctx.self as string })
    else if (message?.kind === 'statusUpdate' && ctx.self === HADOOP)
      ctx.handOver(MAPREDUCE, MASTER, { do: 'lost', slot: message.update.task, machine: message.agent })
    else return
    ctx.explain?.({ sends: say`notifies the jobtracker` })
  })
}

/**
 * Narrates "Offers to Hadoop resume" only if no offer follows in the same step, because the two sentences do not fit in
 * two lines.
 */
function withBriefRevive(ctx: StackContext, run: (ctx: StackContext) => void): void {
  const { explain } = ctx
  if (explain === undefined) return run(ctx)
  let pending: Sentence | undefined
  run({
    ...ctx,
    explain(note) {
      const { says, ...rest } = note
      const isRevive = note.line === 'revive.note'
      if (says !== undefined) pending = isRevive ? says : undefined
      explain(isRevive ? rest : note)
    },
  })
  if (pending !== undefined) explain({ says: pending })
}
