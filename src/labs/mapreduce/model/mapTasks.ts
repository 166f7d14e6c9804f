import type { ByteString } from '../../../engine/input/utf8.ts'
import type { World } from '../../../engine/kernel/world.ts'
import { parsePairs } from '../../../protocols/mapreduce/data/pairs.ts'
import type { JobProcessingOptions } from '../../../protocols/mapreduce/data/taskExecution.ts'
import {
  formatAttemptId,
  type KeyValuePair,
  type MapOutputPartition,
  type MapReduceJob,
  type MapReduceState,
  type MapTask,
} from '../../../protocols/mapreduce/state.ts'
import { getOrCreate } from '../getOrCreate.ts'
import { findMapAttempt, summarizeAttempts } from './attempts.ts'
import { computeEmittedPairs, decodePairForDisplay, type EmittedPairs } from './emittedPairs.ts'
import type { InputSplitViewModel } from './inputSplits.ts'

/** The part of a map task's output that goes to one reducer. */
export interface MapPartitionViewModel {
  readonly records: number
  readonly bytes: number
  /** The first pairs, with the keys decoded to text. */
  readonly pairs: readonly KeyValuePair[]
  /** All pairs, serialized. */
  readonly data: ByteString
}

/** A map task as the figure shows it. */
export interface MapTaskViewModel {
  readonly index: number
  /** `planned` means that the job has not started yet. `done` means that the output can be fetched. */
  readonly status: 'planned' | 'waiting' | 'running' | 'done'
  /** The worker that runs or ran the task. */
  readonly worker: string | undefined
  /** Whether that worker has crashed, even if the master has not noticed yet. */
  readonly down: boolean
  /** The workers on which an attempt or its output was lost. */
  readonly lost: readonly string[]
  readonly again: boolean
  /** The worker that runs a backup attempt. */
  readonly backup: string | undefined
  /** Whether the main attempt is a backup attempt. */
  readonly byBackup: boolean
  readonly activity: 'starting' | 'reading' | 'mapping' | 'writing' | undefined
  /** The pairs that map emitted. Undefined if it has not emitted yet, or if pairs are not drawn. */
  readonly emission: EmittedPairs | undefined
  /** The number of pairs that map emitted, before the combiner. */
  readonly pairs: number | undefined
  /**
   * Set if this task's split lies entirely within one line. It is the index of the map task that reads that line, so
   * this task has nothing to do.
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
  if (job === null || job.maps.length === 0)
    return splits.map(({ index }) => buildMapTask(world, undefined, index, functions))
  return job.maps.map((task, index) => {
    const map = buildMapTask(world, task, index, functions)
    return map.pairs === 0 ? { ...map, lineOf: splits[index]?.lineOf } : map
  })
}

function buildMapTask(
  world: World<MapReduceState>,
  task: MapTask | undefined,
  index: number,
  functions: JobProcessingOptions | undefined,
): MapTaskViewModel {
  const { main, backup, lost, again } = summarizeAttempts(task?.attempts ?? [], task?.output?.attempt)
  const attempt = main && findMapAttempt(world, main.worker, formatAttemptId('map', index, main.attempt))
  const isUp = world.status(main?.worker ?? '') === 'up'
  const emission = functions && isUp ? computeEmittedPairs(attempt, functions) : undefined
  const hasOutput = attempt?.phase === 'done' && isUp
  const startedStatus = hasOutput || task?.output !== null ? 'done' : 'running'
  const status = task === undefined ? 'planned' : main === undefined ? 'waiting' : startedStatus
  return {
    index,
    status,
    worker: main?.worker,
    down: main !== undefined && world.status(main.worker) !== 'up',
    lost,
    again,
    backup: backup?.worker,
    byBackup: main?.backup === true,
    activity: status !== 'running' ? undefined : activityOf(attempt?.phase),
    emission,
    pairs: hasOutput ? attempt.report?.outputRecords : emission?.count,
    lineOf: undefined,
    partitions:
      hasOutput && attempt.output.length > 0
        ? attempt.output.map((partition) => buildPartition(partition, functions !== undefined))
        : undefined,
  }
}

function activityOf(phase: string | undefined): MapTaskViewModel['activity'] {
  return phase === 'reading' || phase === 'mapping' || phase === 'writing' ? phase : 'starting'
}

const shownPairs = new WeakMap<MapOutputPartition, readonly KeyValuePair[]>()

function buildPartition(partition: MapOutputPartition, withPairs: boolean): MapPartitionViewModel {
  const { records, bytes, data } = partition
  if (!withPairs) return { records, bytes, pairs: [], data }
  const parse = () => parsePairs(firstLines(data, MAX_SHOWN_PAIRS)).map(decodePairForDisplay)
  return { records, bytes, pairs: getOrCreate(shownPairs, partition, parse), data }
}

/** The first `count` lines of a byte string. */
function firstLines(data: string, count: number): string {
  let end = 0
  for (let i = 0; i < count; i++) {
    const next = data.indexOf('\n', end)
    if (next < 0) return data
    end = next + 1
  }
  return data.slice(0, end)
}
