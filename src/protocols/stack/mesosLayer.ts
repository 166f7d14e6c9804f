import { MAPREDUCE_MASTER } from '../mapreduce/state.ts'
import type { MesosMessage } from '../mesos/messages.ts'
import type { MesosNodeState } from '../mesos/state.ts'
import { HADOOP_FRAMEWORK_NAME, MAPREDUCE_SUBPROTOCOL } from './addresses.ts'
import type { FactOfAnyLayer } from './facts.ts'
import { type LayerHandlerContext, type UntypedNodeRole, wrapRoleAsLayer } from './layerRequests.ts'

/**
 * Creates the Mesos handlers for the lab that combines all systems. They notify the jobtracker when one of Hadoop's
 * tasks starts on an agent, and when Hadoop's scheduler learns that a task is lost.
 */
export function createMesosLayerRole(lab: UntypedNodeRole): UntypedNodeRole {
  return wrapRoleAsLayer<MesosNodeState>(lab, (state, { kind, input, runOriginal }, ctx) => {
    const message = kind === 'message' ? (input as MesosMessage) : undefined
    const count = () =>
      state.role === 'agent' ? state.tasks.length : state.role === 'framework' ? state.queue.length : 0
    const before = count()
    if (message?.kind === 'revive') runRevive(ctx, runOriginal)
    else runOriginal(ctx)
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
    ctx.note?.({ kind: 'slotChangeForwarded' })
  })
}

/**
 * Runs the Mesos master's handler for a revive message, with which a framework asks for offers again. For the
 * narration, it also records whether the master makes an offer in the same step.
 */
function runRevive(ctx: LayerHandlerContext, run: (ctx: LayerHandlerContext) => void): void {
  if (ctx.note === undefined) return run(ctx)
  const facts: FactOfAnyLayer[] = []
  run({ ...ctx, note: (fact) => facts.push(fact) })
  const isOfferMade = facts.length > 1
  for (const fact of facts) ctx.note(fact.kind === 'offersRevived' ? { ...fact, isOfferMade } : fact)
}
