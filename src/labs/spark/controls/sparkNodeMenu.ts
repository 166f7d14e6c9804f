import type { Address } from '../../../engine/kernel/role.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { SPARK_DRIVER_ADDRESS, type SparkNodeState } from '../../../protocols/spark/state.ts'
import type { MenuItem } from '../../../ui/menus/ContextMenu.tsx'
import { buildNodeMenu } from '../../../ui/stage/nodeMenu.ts'

const EXECUTOR_HINTS = {
  crash: 'Stop this executor. It loses its cache and its shuffle files.',
  recover: 'Restart this executor with an empty cache',
}
const DRIVER_HINTS = { crash: 'Stop the driver, which schedules all tasks', recover: 'Restart the driver' }

export function buildSparkNodeMenu(world: World<SparkNodeState>, node: Address): MenuItem[] {
  return buildNodeMenu(world, node, node === SPARK_DRIVER_ADDRESS ? DRIVER_HINTS : EXECUTOR_HINTS)
}
