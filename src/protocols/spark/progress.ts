import { nodeInSentence, say } from '../../engine/kernel/role.ts'
import { fromSeconds } from '../../engine/kernel/time.ts'
import type { World } from '../../engine/kernel/world.ts'
import { areSeparatedByPartition } from '../../engine/network/partition.ts'
import type { Protocol, StuckWork } from '../../engine/run/protocol.ts'
import { lostSparkExecutors } from './driver/role.ts'
import { SPARK_DRIVER, type SparkState, sparkDriverOf } from './state.ts'

/** If the network loses nearly every message, no executor ever registers again. */
const MAX_WAIT_FOR_EXECUTOR_us = fromSeconds(120)

function isWaitingForExecutors(world: World<SparkState>): boolean {
  const driver = sparkDriverOf(world)
  return driver.activeJob !== null && Object.values(driver.executors).every(({ isAlive }) => !isAlive)
}

const canReachDriver = (world: World<SparkState>, executor: string): boolean =>
  world.status(executor) === 'up' && !areSeparatedByPartition(world.networkPartition, SPARK_DRIVER, executor)

function findStuckWork(world: World<SparkState>): StuckWork[] {
  const driver = sparkDriverOf(world)
  if (driver.failure !== null) {
    const recovery = world.status(SPARK_DRIVER) === 'up' ? [] : [{ do: 'recover', node: SPARK_DRIVER }]
    const heal = world.networkPartition === undefined ? [] : [{ do: 'heal' }]
    const remedy = { label: 'Run the program again', actions: [...recovery, ...heal, { do: 'submit' }] }
    return [{ says: say`The program failed, because ${driver.failure}`, remedy }]
  }
  if (!isWaitingForExecutors(world)) return []
  const says = say`The job cannot continue, because the ${nodeInSentence(SPARK_DRIVER)} has lost every executor`
  if (world.networkPartition !== undefined)
    return [{ says, remedy: { label: 'Heal the network', actions: [{ do: 'heal' }] } }]
  const node = lostSparkExecutors(driver).find((name) => world.status(name) === 'crashed')
  return [
    node === undefined ? { says } : { says, remedy: { label: `Recover ${node}`, actions: [{ do: 'recover', node }] } },
  ]
}

export const sparkProgress: NonNullable<Protocol<SparkState, never, never, never>['progress']> = {
  hasUnfinishedWork: (world) =>
    isWaitingForExecutors(world) &&
    lostSparkExecutors(sparkDriverOf(world)).some((name) => canReachDriver(world, name)),
  shouldStopWaiting: (world, waited_us) =>
    waited_us > MAX_WAIT_FOR_EXECUTOR_us && isWaitingForExecutors(world) && world.messagesInFlight().length === 0,
  stuck: findStuckWork,
}
