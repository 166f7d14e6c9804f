import { range } from 'd3-array'
import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { isNodeUp } from '../../../engine/kernel/world.ts'
import {
  rddBlockId,
  type SparkExecutorState,
  type SparkNodeState,
  sparkDriverOf,
} from '../../../protocols/spark/state.ts'

export function describeSparkNodeActivity(world: World<SparkNodeState>, node: Address): string {
  const state = world.state(node)
  if (!isNodeUp(world, node)) return 'crashed'
  if (state?.role === 'driver') return state.activeJob ? `runs job ${state.activeJob.id}` : 'idle'
  if (sparkDriverOf(world).executors[node]?.isAlive === false) return 'marked lost'
  const task = state?.running?.task
  return task ? `runs stage ${task.stage}, task ${task.partition}` : 'idle'
}

/** Lists the partitions in an executor's cache, with names such as "links[1]". */
export function listCachedPartitions(
  world: World<SparkNodeState>,
  executor: SparkExecutorState,
): { id: string; text: string; rdd: string; partition: number }[] {
  return sparkDriverOf(world)
    .rdds.flatMap(({ id, name, operation, partitions }) =>
      range(partitions).map((i) => ({
        id: rddBlockId(id, i),
        text: `${name ?? operation}[${i}]`,
        rdd: name ?? operation,
        partition: i,
      })),
    )
    .filter(({ id }) => id in executor.cache)
}
