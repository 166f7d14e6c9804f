import { worldOfSubprotocol } from '../../engine/compose/protocolPart.ts'
import { secondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { STORE_CLIENT_ADDRESS, SUBPROTOCOLS_BY_NAME } from './addresses.ts'
import {
  getMapReduceClusterInStack,
  getStoreClientState,
  isMachineUp,
  layerConsidersMachineAlive,
  machineNamesInWorld,
  underReplicatedWords,
} from './layers.ts'
import { PROTOCOLS_BY_LAYER } from './parts.ts'
import { combinedSystemsProperties, HEALTH_PROPERTY_NAME_BY_LAYER } from './properties.ts'

const MAX_REPAIR_WAIT_us = secondsToMicroseconds(180)

/**
 * Returns whether the simulation should stop waiting for repairs, which may retry forever. It never stops while the job
 * client or the store client is waiting, because these have their own timeouts.
 */
export const shouldStopAwaitingRepairs = (world: World, waited_us: number): boolean =>
  waited_us > MAX_REPAIR_WAIT_us &&
  !('patience' in getMapReduceClusterInStack(world).client) &&
  getStoreClientState(world).errands.length === 0 &&
  world.messagesInFlight(STORE_CLIENT_ADDRESS).length === 0

/** Returns whether any layer still has work to finish, a failure to detect, or a repair to make. */
export function anyLayerHasPendingWork(world: World): boolean {
  const live = machineNamesInWorld(world).filter((name) => isMachineUp(world, name))
  if (live.length === 0) return false
  return (
    (['mapreduce', 'mesos'] as const).some((part) =>
      PROTOCOLS_BY_LAYER[part].progress?.hasUnfinishedWork?.(worldOfSubprotocol(SUBPROTOCOLS_BY_NAME[part], world)),
    ) ||
    live.some((name) => !layerConsidersMachineAlive(world, 'hdfs', name)) ||
    !combinedSystemsProperties.checkProperty(world, HEALTH_PROPERTY_NAME_BY_LAYER.chord).holds ||
    underReplicatedWords(world).length > 0
  )
}
