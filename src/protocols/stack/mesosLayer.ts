import { type Sentence, say } from '../../engine/kernel/role.ts'
import { MAPREDUCE_MASTER } from '../mapreduce/state.ts'
import type { MesosMessage } from '../mesos/messages.ts'
import type { mesosMilestones } from '../mesos/milestones.ts'
import type { MesosNodeState } from '../mesos/state.ts'
import { HADOOP_FRAMEWORK_NAME, MAPREDUCE_SUBPROTOCOL } from './addresses.ts'
import { type AnyRole, contextWithoutMilestones, type LayerHandlerContext, wrapRoleAsLayer } from './layerRequests.ts'

const KEPT_MILESTONES: readonly (keyof typeof mesosMilestones)[] = ['markDead']

/**
 * Creates the Mesos handlers for the lab that combines all systems. They notify the jobtracker when one of Hadoop's
 * tasks starts on an agent, and when Hadoop's scheduler learns that a task is lost.
 */
export function createMesosLayerRole(lab: AnyRole): AnyRole {
  return wrapRoleAsLayer<MesosNodeState>(lab, (state, { kind, input, runOriginal }, ctx) => {
    const message = kind === 'message' ? (input as MesosMessage) : undefined
    const count = () =>
      state.role === 'agent' ? state.tasks.length : state.role === 'framework' ? state.queue.length : 0
    const before = count()
    const layerContext = contextWithoutMilestones(ctx, KEPT_MILESTONES)
    if (message?.kind === 'revive') withBriefRevive(layerContext, runOriginal)
    else runOriginal(layerContext)
    // A duplicate or outdated message adds no task, so there is nothing to report.
    if (count() <= before) return
    if (message?.kind === 'runTask' && message.launch.framework === HADOOP_FRAMEWORK_NAME)
      ctx.handOver(MAPREDUCE_SUBPROTOCOL, MAPREDUCE_MASTER, {
        do: 'launched',
        slot: message.launch.task,
        machine: ctx.self as string,
      })
    else if (message?.kind === 'statusUpdate' && ctx.self === HADOOP_FRAMEWORK_NAME)
      ctx.handOver(MAPREDUCE_SUBPROTOCOL, MAPREDUCE_MASTER, {
        do: 'lost',
        slot: message.update.task,
        machine: message.agent,
      })
    else return
    ctx.explain?.({ sends: say`notifies the jobtracker` })
  })
}

/**
 * Runs the handler, but omits the sentence "Offers to Hadoop resume" if another sentence follows in the same step. The
 * narration has only two lines of space.
 */
function withBriefRevive(ctx: LayerHandlerContext, run: (ctx: LayerHandlerContext) => void): void {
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
