import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu, createActionMenuItem } from '../../../ui/stage/nodeMenu.ts'

/** The "Slow down" action makes a worker this many times slower. */
export const DEFAULT_SLOWDOWN_FACTOR = 4

/**
 * Returns the actions that are available for a node now, for its menu and for the inspector. A worker can be slowed
 * down only if the scenario has a job.
 */
export function buildMapReduceNodeMenu(node: string, world: World<MapReduceState>, { hasJob = true } = {}): MenuItem[] {
  const state = world.state(node)
  if (state === undefined) return []
  const isWorker = state.role === 'worker'
  const recover = isWorker ? 'Restart this worker. It keeps its HDFS blocks but loses its tasks.' : 'Restart this node'
  return buildNodeMenu(world, node, { crash: 'Stop this node without warning', recover }, (crash) => {
    if (!isWorker || !hasJob) return [crash]
    const [label, effect, factor] =
      state.slow > 1
        ? ['Normal speed', 'runs new work at normal speed', 1]
        : ['Slow down', `takes ${DEFAULT_SLOWDOWN_FACTOR} times as long for new work`, DEFAULT_SLOWDOWN_FACTOR]
    const speed = createActionMenuItem(label, `From now on, this worker ${effect}`, { do: 'slow', node, factor })
    return [{ ...speed, isPrimary: true }, crash]
  })
}
