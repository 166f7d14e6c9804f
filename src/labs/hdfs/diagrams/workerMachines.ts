import type { World } from '../../../engine/kernel/world.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import { hasAttemptEnded } from '../../mapreduce/model/attempts.ts'

/** A worker machine, with the tasks of its tasktracker and the blocks of its datanode. */
export interface WorkerMachine {
  readonly name: string
  readonly isUp: boolean
  /** The tasks that the tasktracker runs. A map task is named after its input block, such as "map blk_1". */
  readonly tasks: readonly string[]
  /** The blocks that the running map tasks read. */
  readonly inputBlocks: readonly string[]
  /** The blocks that the datanode stores. */
  readonly blocks: readonly string[]
}

export function listWorkerMachines(world: World<MapReduceState>, blockBytes: number): WorkerMachine[] {
  const { namenode, workers } = mapReduceClusterOf(world)
  return workers.map(({ name, isUp, state }) => {
    const maps = Object.values(state.maps).filter((attempt) => isUp && !hasAttemptEnded(attempt))
    const reduces = Object.values(state.reduces).filter((attempt) => isUp && !hasAttemptEnded(attempt))
    const inputBlocks = maps.flatMap(
      ({ split }) => namenode.files[split.file]?.[Math.floor(split.offset / blockBytes)]?.id ?? [],
    )
    const tasks = [...inputBlocks.map((block) => `map ${block}`), ...reduces.map(({ task }) => `reducer ${task}`)]
    return { name, isUp, tasks, inputBlocks, blocks: Object.keys(state.blocks) }
  })
}
