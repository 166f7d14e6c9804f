import type { ByteString } from '../../../engine/input/utf8.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { isNotUndefined } from '../../../engine/text/collections.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { parsePair } from '../../../protocols/mapreduce/data/pairs.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import {
  formatAttemptId,
  type KeyValuePair,
  type MapAttempt,
  type MapOutputPartition,
  type MapReduceJob,
  type MapReduceState,
  type MapTask,
  type TaskAttemptId,
} from '../../../protocols/mapreduce/state.ts'
import type { TaskPlacementAndRetryStatus } from './attempts.ts'
import { findWorkerStateForDisplayedJob, findWorkPeriod, summarizeAttempts } from './attempts.ts'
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
  readonly activity: 'starting' | 'locating' | 'reading' | 'mapping' | 'writing' | undefined
  /** How far the main attempt and then its backup have got with map, from 0 to 1. Empty if pairs are not drawn. */
  readonly progress: readonly { readonly worker: string; readonly fraction: number }[]
  /** The first pairs of an output that was on the disk of a crashed worker. */
  readonly lostPairs: readonly KeyValuePair[]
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
  world: Frame<MapReduceState>,
  job: MapReduceJob | null,
  splits: readonly InputSplitViewModel[],
  /** The job's functions. Pass undefined to skip computing the pairs. */
  functions: JobProcessingOptions | undefined,
): MapTaskViewModel[] {
  return splits.map((split) => buildMapTask(world, job?.maps[split.index], split, functions))
}

/** Counts the map tasks that reduce waits for. Before the shuffle, no reducer has a copy of a crashed worker's output. */
export const countMapTasksBeforeBarrier = (maps: readonly MapTaskViewModel[], isInShuffle: boolean): number =>
  maps.filter(({ status, down }) => status !== 'done' || (down && !isInShuffle)).length

function buildMapTask(
  world: Frame<MapReduceState>,
  task: MapTask | undefined,
  { index, lineOf }: InputSplitViewModel,
  functions: JobProcessingOptions | undefined,
): MapTaskViewModel {
  const { main, backup, ...workerStatus } = summarizeAttempts(world, task, task?.output?.attempt)
  const attempt =
    main && findWorkerStateForDisplayedJob(world, main.worker)?.maps[formatAttemptId('map', index, main.attempt)]
  const isUp = !workerStatus.down
  const emission = functions && isUp ? computeEmittedPairs(attempt, functions) : undefined
  const hasOutput = attempt?.phase === 'done' && isUp
  const startedStatus = hasOutput || task?.output !== null ? 'done' : 'running'
  const status = task === undefined ? 'planned' : main === undefined ? 'waiting' : startedStatus
  const running = functions && status === 'running' && isUp ? [main, backup].filter(isNotUndefined) : []
  const pairs = hasOutput ? attempt.report?.outputRecords : emission?.count
  return {
    ...workerStatus,
    index,
    status,
    backup: backup?.worker,
    activity: status !== 'running' ? undefined : activityOf(attempt),
    progress: running.map(({ worker, attempt }) => ({
      worker,
      fraction: progressOfAttempt(world, worker, formatAttemptId('map', index, attempt)),
    })),
    lostPairs: functions && !isUp && attempt?.phase === 'done' ? attempt.output.flatMap(firstPairsOf) : [],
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

function progressOfAttempt(frame: Frame<MapReduceState>, worker: string, id: TaskAttemptId): number {
  const work = findWorkPeriod(frame, worker, id)
  return work ? (frame.now_us - work.start_us) / Math.max(1, work.end_us - work.start_us) : 0
}

function activityOf(attempt: MapAttempt | undefined): MapTaskViewModel['activity'] {
  const phase = attempt?.phase
  if (phase === 'reading' && attempt?.read.phase === 'locate') return 'locating'
  return phase === 'reading' || phase === 'mapping' || phase === 'writing' ? phase : 'starting'
}

const firstPairsOf = cacheByIdentity(({ data, records }: MapOutputPartition) =>
  data.split('\n', Math.min(records, MAX_SHOWN_PAIRS)).map((line) => decodePairForDisplay(parsePair(line))),
)

/** Returns the crashed worker from which a map task has moved to another worker, or back to the queue. */
export function findCrashedFormerWorker({ lost, isLostWorkerDown, worker }: MapTaskViewModel): string | undefined {
  return isLostWorkerDown && lost.at(-1) !== worker ? lost.at(-1) : undefined
}
