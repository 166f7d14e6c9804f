import { secondsToMicroseconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { isNodeUp } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import type { Protocol } from '../../engine/run/protocol.ts'
import { lostSparkExecutors } from './driver/role.ts'
import { SPARK_DRIVER_ADDRESS, type SparkNodeState, sparkDriverOf } from './state.ts'

/** A run waits only this long for a lost executor to register again. On a very lossy network, that may never happen. */
const MAX_WAIT_FOR_EXECUTOR_us = secondsToMicroseconds(120)

export function isWaitingForExecutors(world: World<SparkNodeState>): boolean {
  const driver = sparkDriverOf(world)
  return driver.activeJob !== null && Object.values(driver.executors).every(({ isAlive }) => !isAlive)
}

const canReachDriver = (world: World<SparkNodeState>, executor: string): boolean =>
  isNodeUp(world, executor) && !areSeparatedByPartition(world.networkPartition, SPARK_DRIVER_ADDRESS, executor)

export const sparkRunEndRules: NonNullable<Protocol<SparkNodeState, never, never, never>['progress']> = {
  hasUnfinishedWork: (world) =>
    isWaitingForExecutors(world) &&
    lostSparkExecutors(sparkDriverOf(world)).some((name) => canReachDriver(world, name)),
  shouldStopWaiting: (world, waited_us) =>
    waited_us > MAX_WAIT_FOR_EXECUTOR_us && isWaitingForExecutors(world) && world.messagesInFlight().length === 0,
}
