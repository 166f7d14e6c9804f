import { activeDependenciesOf, parentPartitionsOf } from '../program/dependencies.ts'
import type { Rdd } from '../program/types.ts'
import {
  type ExecutorAsKnownToDriver,
  type PartitionToCompute,
  rddBlockId,
  type SparkDriverState,
  type SparkStage,
  type SparkTask,
  shuffleFileId,
  type TaskInput,
} from '../state.ts'

export type SparkTaskPlan = Pick<SparkTask, 'computes' | 'inputs'>

/** Follows the lineage of one partition back to the input file, to cached partitions or to shuffle files. */
export function planSparkTask(state: SparkDriverState, stage: SparkStage, taskPartition: number): SparkTaskPlan {
  const computes: PartitionToCompute[] = []
  const inputs: TaskInput[] = []
  const visited = new Set<string>()
  const read = (executor: string, input: Omit<TaskInput, 'executor' | 'incarnation'>): void => {
    inputs.push({ ...input, executor, incarnation: (state.executors[executor] as ExecutorAsKnownToDriver).incarnation })
  }

  const visit = (rdd: number, partition: number, isForLostData: boolean): void => {
    const id = rddBlockId(rdd, partition)
    if (visited.has(id)) return
    visited.add(id)
    const cacheLocation = state.cacheLocations[id]
    if (cacheLocation !== undefined) return read(cacheLocation, { id, rdd, partition, block: null })
    const { isCheckpointed, isCached } = state.rdds[rdd] as Rdd
    const isLost = isForLostData || state.blockHistory[id] === 'lost'
    for (const dependency of activeDependenciesOf(state.rdds[rdd] as Rdd)) {
      for (const source of parentPartitionsOf(dependency, partition, state.rdds)) {
        if (dependency.kind === 'narrow') visit(dependency.parent, source, isLost)
        else {
          const file = shuffleFileId(dependency.shuffle, source)
          read(state.mapOutputs[file] as string, {
            id: file,
            rdd: dependency.parent,
            partition: source,
            block: partition,
          })
        }
      }
    }
    const reason = isLost ? 'lost' : 'notCached'
    computes.push({ rdd, partition, isCached, recomputed: id in state.blockHistory && !isCheckpointed ? reason : null })
  }

  const isOutputLost =
    stage.shuffle !== null && state.blockHistory[shuffleFileId(stage.shuffle, taskPartition)] === 'lost'
  visit(stage.rdd, taskPartition, isOutputLost)
  return { computes, inputs }
}

/** Returns the ids of the partitions that a task adds to the cache of its executor. */
export const blocksCachedByTask = ({ computes }: SparkTaskPlan): string[] =>
  computes.filter(({ isCached }) => isCached).map(({ rdd, partition }) => rddBlockId(rdd, partition))
