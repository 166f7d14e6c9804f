import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { performAction } from '../../../store/session/performAction.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'

/** The "Slow down" action makes a worker this many times slower. */
export const DEFAULT_SLOWDOWN_FACTOR = 4

/**
 * Returns the actions that are available for a node now, for its menu and for the inspector. A worker can be slowed
 * down only if the scenario has a job.
 */
export function mapReduceNodeActions(node: string, world: World<MapReduceState>, { hasJob = true } = {}): MenuItem[] {
  const state = world.state(node)
  if (state === undefined) return []
  if (world.status(node) !== 'up') {
    const hint =
      state.role === 'worker'
        ? 'Restart this worker. It keeps its HDFS blocks but loses its tasks.'
        : 'Restart this node'
    return [{ label: 'Recover', hint, run: () => performAction({ do: 'recover', node }) }]
  }
  const crash: MenuItem = {
    label: 'Crash',
    hint: 'Stop this node without warning',
    run: () => performAction({ do: 'crash', node }),
  }
  if (state.role !== 'worker' || !hasJob) return [crash]
  const slow: MenuItem =
    state.slow > 1
      ? {
          label: 'Normal speed',
          hint: 'From now on, this worker runs new work at normal speed',
          run: () => performAction({ do: 'slow', node, factor: 1 }),
        }
      : {
          label: 'Slow down',
          hint: `From now on, this worker takes ${DEFAULT_SLOWDOWN_FACTOR} times as long for new work`,
          run: () => performAction({ do: 'slow', node, factor: DEFAULT_SLOWDOWN_FACTOR }),
        }
  return [slow, crash]
}
