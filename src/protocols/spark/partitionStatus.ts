import type { World } from '../../engine/kernel/world.ts'
import {
  findTaskReport,
  type PartitionToCompute,
  rddBlockId,
  type SparkNodeState,
  type SparkRecordsSummary,
  type SparkTask,
  shuffleFileId,
  sparkDriverOf,
  sparkExecutorOf,
} from './state.ts'

export interface RddPartitionStatus {
  /**
   * `computed`: the records passed through a task and were not kept. `lost`: the partition was cached, or written to a
   * shuffle file, on an executor that has crashed since. `unpersisted`: the program removed it from the cache.
   */
  readonly status: 'computing' | 'computed' | 'cached' | 'unpersisted' | 'lost'
  /** The task that most recently computed the partition, or is computing it now. */
  readonly task: SparkTask
  /** The partition's size and first records. Null until the partition has been computed once. */
  readonly records: SparkRecordsSummary | null
  readonly recomputed: PartitionToCompute['recomputed']
  /** The executor that lost the partition. It stays set after the recomputation. */
  readonly lostOn: string | null
  /** Whether the task put the records into the cache or into a shuffle file. */
  readonly wasStored: boolean
  /** Whether the task's executor has crashed since the task ran. */
  readonly isExecutorLost: boolean
}

interface ShuffleFileStatus {
  readonly status: 'stored' | 'lost'
  readonly task: SparkTask
  readonly blocks: readonly SparkRecordsSummary[]
  /** The executor that lost the file. It stays set after the file has been written again. */
  readonly lostOn: string | null
}

export interface PartitionAndShuffleFileStatuses {
  /**
   * The status of each partition, keyed by `rddBlockId`. A partition has no entry until a task starts to compute it.
   */
  readonly partitions: ReadonlyMap<string, RddPartitionStatus>
  /** The status of each shuffle file, keyed by `shuffleFileId`. */
  readonly shuffleFiles: ReadonlyMap<string, ShuffleFileStatus>
}

/**
 * Returns the actual status of all partitions and shuffle files, including losses that the driver has not noticed yet.
 *
 * @param includesUnreachable whether the data of a live executor that the driver has marked lost counts as lost too.
 */
export function partitionAndShuffleFileStatusesOf(
  world: World<SparkNodeState>,
  includesUnreachable = false,
): PartitionAndShuffleFileStatuses {
  const partitions = new Map<string, RddPartitionStatus>()
  const shuffleFiles = new Map<string, ShuffleFileStatus>()
  const { tasks, blockHistory, executors } = sparkDriverOf(world)
  for (const { task } of Object.values(tasks)) {
    const executor = sparkExecutorOf(world, task.executor)
    const report = findTaskReport(world, task)
    const running = executor.running?.task
    if (report === undefined && (running?.id !== task.id || running.application !== task.application)) continue
    const isLost =
      executor.incarnation !== task.incarnation || (includesUnreachable && !executors[task.executor]?.isAlive)
    task.computes.forEach(({ rdd, partition, isCached, recomputed }, i) => {
      const id = rddBlockId(rdd, partition)
      const earlier = partitions.get(id)
      const wasStored = isCached || (rdd === task.rdd && task.shuffle !== null)
      const finished = isLost && wasStored ? 'lost' : isCached ? 'cached' : 'computed'
      const isDropped = isCached && (isLost ? blockHistory[id] === 'unpersisted' : !(id in executor.cache))
      const status = report === undefined ? 'computing' : isDropped ? 'unpersisted' : finished
      const records = report?.computed[i] ?? earlier?.records ?? null
      const lostOn = status === 'lost' ? task.executor : (earlier?.lostOn ?? null)
      partitions.set(id, {
        status,
        task,
        records,
        recomputed,
        lostOn,
        wasStored,
        isExecutorLost: isLost,
      })
    })
    if (report === undefined || task.shuffle === null) continue
    const id = shuffleFileId(task.shuffle, task.partition)
    const lostOn = isLost ? task.executor : (shuffleFiles.get(id)?.lostOn ?? null)
    shuffleFiles.set(id, { status: isLost ? 'lost' : 'stored', task, blocks: report.written, lostOn })
  }
  return { partitions, shuffleFiles }
}
