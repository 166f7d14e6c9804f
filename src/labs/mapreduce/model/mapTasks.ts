import type { ByteString } from '../../../engine/input/utf8.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { parsePair } from '../../../protocols/mapreduce/data/pairs.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import {
  formatAttemptId,
  type KeyValuePair,
  type MapOutputPartition,
  type MapReduceJob,
  type MapReduceState,
  type MapTask,
} from '../../../protocols/mapreduce/state.ts'
import type { TaskPlacementAndRetryStatus } from './attempts.ts'
import { findWorkerStateForDisplayedJob, summarizeAttempts } from './attempts.ts'
import { computeEmittedPairs, decodePairForDisplay, type EmittedPairs } from './emittedPairs.ts'
import type { InputSplitViewModel } from './inputSplits.ts'

/** The part of a map task's output that goes to one reducer. */
export interface MapPartitionViewModel {
  readonly records: number
  /** The first pairs, with the keys decoded to text. */
  readonly pairs: readonly KeyValuePair[]
  /** All pairs, serialized. */
  readonly data: ByteString
}

/** A map task as the figure shows it. */
export interface MapTaskViewModel extends TaskPlacementAndRetryStatus {
  readonly index: number
  /** `planned` means that the job has not started yet. `done` means that the output can be fetched. */
  readonly status: 'planned' | 'waiting' | 'running' | 'done'
  /** The worker that runs a backup attempt. */
  readonly backup: string | undefined
  readonly activity: 'starting' | 'reading' | 'mapping' | 'writing' | undefined
  /** The pairs that map emitted. Undefined if it has not emitted yet, or if pairs are not drawn. */
  readonly emission: EmittedPairs | undefined
  /** The number of pairs that map emitted, before the combiner. */
  readonly pairs: number | undefined
  /**
   * If this task's split lies entirely within one line, an earlier map task reads that line and this task has nothing
   * to do. This field is then the index of that earlier task.
   */
  readonly lineOf: number | undefined
  /** One partition per reducer. Undefined while there is no output. */
  readonly partitions: readonly MapPartitionViewModel[] | undefined
}

/** At most this many pairs per partition are decoded, because the figure never has space for more. */
const MAX_SHOWN_PAIRS = 12

/** Returns the job's map tasks. Before the job starts, returns one planned task per split. */
export function buildMapTaskViewModels(
  world: World<MapReduceState>,
  job: MapReduceJob | null,
  splits: readonly InputSplitViewModel[],
  /** The job's functions. Pass undefined to skip computing the pairs. */
  functions: JobProcessingOptions | undefined,
): MapTaskViewModel[] {
  return splits.map((split) => buildMapTask(world, job?.maps[split.index], split, functions))
}

function buildMapTask(
  world: World<MapReduceState>,
  task: MapTask | undefined,
  { index, lineOf }: InputSplitViewModel,
  functions: JobProcessingOptions | undefined,
): MapTaskViewModel {
  const { main, backup, ...workerStatus } = summarizeAttempts(world, task?.attempts ?? [], task?.output?.attempt)
  const attempt =
    main && findWorkerStateForDisplayedJob(world, main.worker)?.maps[formatAttemptId('map', index, main.attempt)]
  const isUp = !workerStatus.down
  const emission = functions && isUp ? computeEmittedPairs(attempt, functions) : undefined
  const hasOutput = attempt?.phase === 'done' && isUp
  const startedStatus = hasOutput || task?.output !== null ? 'done' : 'running'
  const status = task === undefined ? 'planned' : main === undefined ? 'waiting' : startedStatus
  const pairs = hasOutput ? attempt.report?.outputRecords : emission?.count
  return {
    ...workerStatus,
    index,
    status,
    backup: backup?.worker,
    activity: status !== 'running' ? undefined : activityOf(attempt?.phase),
    emission,
    pairs,
    lineOf: pairs === 0 ? lineOf : undefined,
    partitions:
      hasOutput && attempt.output.length > 0
        ? attempt.output.map((partition) => ({
            records: partition.records,
            data: partition.data,
            pairs: functions ? firstPairsOf(partition) : [],
          }))
        : undefined,
  }
}

function activityOf(phase: string | undefined): MapTaskViewModel['activity'] {
  return phase === 'reading' || phase === 'mapping' || phase === 'writing' ? phase : 'starting'
}

const firstPairsOf = cacheByIdentity(({ data, records }: MapOutputPartition) =>
  data.split('\n', Math.min(records, MAX_SHOWN_PAIRS)).map((line) => decodePairForDisplay(parsePair(line))),
)
