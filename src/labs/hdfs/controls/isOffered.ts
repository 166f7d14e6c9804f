import type { World } from '../../../engine/kernel/world.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceActionInput, MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { validateWriteSizes } from '../../../protocols/mapreduce/format.ts'
import type { MapReduceOperation } from '../../../protocols/mapreduce/messages.ts'
import { mapReducePreconditionErrors } from '../../../protocols/mapreduce/preconditions.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'

/** Whether the page may offer an action: it is possible now, has an effect, and stays within the limits of a scenario. */
export function isOffered(
  action: MapReduceActionInput,
  world: World<MapReduceState>,
  config: MapReduceConfig,
): boolean {
  if (mapReducePreconditionErrors(action, world).length > 0) return false
  if (action.do === 'rebalance') return mapReduceClusterOf(world).namenode.balancing?.phase !== 'running'
  const earlier = world.operations.map(({ description }) => description as MapReduceOperation)
  return validateWriteSizes(config, [...earlier, action]).length === 0
}
