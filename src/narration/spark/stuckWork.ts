import type { World } from '../../engine/kernel/world.ts'
import { isNodeCrashed, isNodeUp } from '../../engine/kernel/world.ts'
import type { BlockedWorkExplanation } from '../../engine/run/protocol.ts'
import { lostSparkExecutors } from '../../protocols/spark/driver/role.ts'
import { formatSparkProgramFailure } from '../../protocols/spark/programFailure.ts'
import { isWaitingForExecutors } from '../../protocols/spark/progress.ts'
import { SPARK_DRIVER_ADDRESS, type SparkNodeState, sparkDriverOf } from '../../protocols/spark/state.ts'
import { HEAL_NETWORK_REMEDY } from '../explanation.ts'
import { nodeInSentence, say } from '../sentence.ts'

export function findStuckSparkWork(world: World<SparkNodeState>): BlockedWorkExplanation[] {
  const driver = sparkDriverOf(world)
  if (driver.failure !== null) {
    const recovery = isNodeUp(world, SPARK_DRIVER_ADDRESS) ? [] : [{ do: 'recover', node: SPARK_DRIVER_ADDRESS }]
    const heal = world.networkPartition === undefined ? [] : [{ do: 'heal' }]
    const remedy = { label: 'Run the program again', actions: [...recovery, ...heal, { do: 'submit' }] }
    return [{ says: say`The program failed, because ${formatSparkProgramFailure(driver.failure)}`, remedy }]
  }
  if (!isWaitingForExecutors(world)) return []
  const says = say`The job cannot continue, because the ${nodeInSentence(SPARK_DRIVER_ADDRESS)} has lost every executor`
  if (world.networkPartition !== undefined) return [{ says, remedy: HEAL_NETWORK_REMEDY }]
  const node = lostSparkExecutors(driver).find((name) => isNodeCrashed(world, name))
  return [
    node === undefined ? { says } : { says, remedy: { label: `Recover ${node}`, actions: [{ do: 'recover', node }] } },
  ]
}
