import type { World } from '../../../engine/kernel/world.ts'
import { pairsIn } from '../../../protocols/mapreduce/pairs.ts'
import {
  attemptId,
  type Bytes,
  type Job,
  type MapReduceState,
  type MapTask,
  type Pair,
  type Partition,
} from '../../../protocols/mapreduce/state.ts'
import { shownValue, toText } from '../../../protocols/mapreduce/text.ts'
import type { JobShape } from '../../../protocols/mapreduce/wordCount.ts'
import { mapAttempt, standingOf } from './attempts.ts'
import { type Emission, emissionOf } from './emission.ts'
import type { SplitPicture } from './splits.ts'

/** A partition of a map's output, for one reducer. */
export interface PartitionPicture {
  readonly records: number
  readonly bytes: number
  /** Its first pairs, keys as text. */
  readonly pairs: readonly Pair[]
  /** All of them. */
  readonly data: Bytes
}

/** A map task as the figure shows it. */
export interface MapPicture {
  readonly index: number
  /** `planned`: there is no job yet. `done`: its output can be had. */
  readonly standing: 'planned' | 'waiting' | 'running' | 'done'
  /** Who runs it, or ran it. */
  readonly worker: string | undefined
  /** That worker has crashed, whether the master knows or not. */
  readonly down: boolean
  /** Workers on which it, or its output, was lost. */
  readonly lost: readonly string[]
  readonly again: boolean
  /** Who runs a backup beside a slow attempt. */
  readonly backup: string | undefined
  /** The attempt that counts was a backup. */
  readonly byBackup: boolean
  readonly doing: 'starting' | 'reading' | 'mapping' | 'writing' | undefined
  /** Its pairs as map emits them; undefined where it has not, or where they are not drawn. */
  readonly emission: Emission | undefined
  /** Pairs that map emitted, before they were combined. */
  readonly pairs: number | undefined
  /** The map that has read its split, which is a part of one line: this one has nothing to do. */
  readonly lineOf: number | undefined
  /** One for each reducer; undefined while there is no output. */
  readonly partitions: readonly PartitionPicture[] | undefined
}

/** More pairs of a partition than this fit no drawing. */
const SHOWN_PAIRS = 12

/** The map tasks of the job; before there is one, a planned one for each split. */
export function mapPictures(
  world: World<MapReduceState>,
  job: Job | null,
  splits: readonly SplitPicture[],
  /** The functions of the job, where its pairs are wanted. */
  functions: JobShape | undefined,
): MapPicture[] {
  if (job === null || job.maps.length === 0) return splits.map(({ index }) => planned(index))
  return job.maps.map((task, index) => {
    const map = mapPicture(world, task, index, functions)
    return map.pairs === 0 ? { ...map, lineOf: splits[index]?.lineOf } : map
  })
}

function planned(index: number): MapPicture {
  return {
    index,
    standing: 'planned',
    worker: undefined,
    down: false,
    lost: [],
    again: false,
    backup: undefined,
    byBackup: false,
    doing: undefined,
    emission: undefined,
    pairs: undefined,
    lineOf: undefined,
    partitions: undefined,
  }
}

function mapPicture(
  world: World<MapReduceState>,
  task: MapTask,
  index: number,
  functions: JobShape | undefined,
): MapPicture {
  const { main, backup, lost, again } = standingOf(task.attempts, task.output?.attempt)
  const attempt = main && mapAttempt(world, main.worker, attemptId('map', index, main.attempt))
  const isUp = world.status(main?.worker ?? '') === 'up'
  const emission = functions && isUp ? emissionOf(attempt, functions) : undefined
  const hasOutput = attempt?.phase === 'done' && isUp
  const standing = main === undefined ? 'waiting' : hasOutput || task.output !== null ? 'done' : 'running'
  return {
    index,
    standing,
    worker: main?.worker,
    down: main !== undefined && world.status(main.worker) !== 'up',
    lost,
    again,
    backup: backup?.worker,
    byBackup: main?.backup === true,
    doing: standing !== 'running' ? undefined : doingOf(attempt?.phase),
    emission,
    pairs: hasOutput ? attempt.report?.outputRecords : emission?.count,
    lineOf: undefined,
    partitions: hasOutput
      ? attempt.output.map((partition) => partitionPicture(partition, functions !== undefined))
      : undefined,
  }
}

function doingOf(phase: string | undefined): MapPicture['doing'] {
  return phase === 'reading'
    ? 'reading'
    : phase === 'mapping'
      ? 'mapping'
      : phase === 'writing'
        ? 'writing'
        : 'starting'
}

const shownPairs = new WeakMap<Partition, readonly Pair[]>()

function partitionPicture(partition: Partition, withPairs: boolean): PartitionPicture {
  const { records, bytes, data } = partition
  if (!withPairs) return { records, bytes, pairs: [], data }
  let pairs = shownPairs.get(partition)
  if (pairs === undefined) {
    pairs = pairsIn(firstLines(partition.data, SHOWN_PAIRS)).map(([key, value]) => [toText(key), shownValue(value)])
    shownPairs.set(partition, pairs)
  }
  return { records, bytes, pairs, data }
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
