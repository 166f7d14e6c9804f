import type { World } from '../../engine/kernel/world.ts'
import {
  findTaskReport,
  type PlannedPartition,
  type RecordSample,
  rddBlockId,
  type SparkState,
  type SparkTask,
  shuffleFileId,
  sparkDriverOf,
  sparkExecutorOf,
} from './state.ts'

export interface RddPartitionStatus {
  /**
   * `computed`: the records passed through a task and were not kept. `lost`: the partition was cached, or written to a
   * shuffle file, on an executor that has crashed since.
   */
  readonly status: 'computing' | 'computed' | 'cached' | 'lost'
  /** The latest task that computes the partition. It names the executor and the stage. */
  readonly task: SparkTask
  /** Null until the partition has been computed once. */
  readonly records: RecordSample | null
  readonly recomputed: PlannedPartition['recomputed']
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
  readonly blocks: readonly RecordSample[]
  /** The same as for a partition. */
  readonly lostOn: string | null
}

export interface SparkDataStatus {
  /** By `rddBlockId`. A partition that no task has started has no entry. */
  readonly partitions: ReadonlyMap<string, RddPartitionStatus>
  /** By `shuffleFileId`. */
  readonly shuffleFiles: ReadonlyMap<string, ShuffleFileStatus>
}

/** Returns the true status of all data. The driver learns of a loss only later. */
export function sparkDataStatusOf(world: World<SparkState>): SparkDataStatus {
  const partitions = new Map<string, RddPartitionStatus>()
  const shuffleFiles = new Map<string, ShuffleFileStatus>()
  for (const { task } of Object.values(sparkDriverOf(world).tasks)) {
    const executor = sparkExecutorOf(world, task.executor)
    const report = findTaskReport(world, task)
    const running = executor.running?.task
    if (report === undefined && (running?.id !== task.id || running.application !== task.application)) continue
    const isLost = executor.incarnation !== task.incarnation
    task.computes.forEach(({ rdd, partition, isCached, recomputed }, i) => {
      const earlier = partitions.get(rddBlockId(rdd, partition))
      const wasStored = isCached || (rdd === task.rdd && task.shuffle !== null)
      const finished = isLost && wasStored ? 'lost' : isCached ? 'cached' : 'computed'
      const status = report === undefined ? 'computing' : finished
      const records = report?.computed[i] ?? earlier?.records ?? null
      const lostOn = status === 'lost' ? task.executor : (earlier?.lostOn ?? null)
      partitions.set(rddBlockId(rdd, partition), {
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
