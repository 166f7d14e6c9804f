import type { World } from '../../../engine/kernel/world.ts'
import { parsePairs, payloadSizeOfPair } from '../../../protocols/mapreduce/data/pairs.ts'
import {
  formatAttemptId,
  type MapOutputPartition,
  type MapReduceJob,
  type MapReduceState,
} from '../../../protocols/mapreduce/state.ts'
import { getOrCreate } from '../getOrCreate.ts'
import { findMapAttempt, findReduceAttempt } from './attempts.ts'

/** The size of the finished map tasks' output, with and without the combiner. */
export interface ShuffleSizeComparison {
  /** The bytes and pairs with the combiner, and without it. */
  readonly with: ShuffleDataSize
  readonly without: ShuffleDataSize
  /**
   * Whether the run uses the combiner. The size for the opposite setting was not simulated, so it is computed from the
   * map tasks' reports or output.
   */
  readonly combiner: boolean
  /** The bytes that the reducers have fetched so far. */
  readonly fetched: number
}

export interface ShuffleDataSize {
  readonly bytes: number
  readonly pairs: number
}

/** Adds up the output sizes that the finished map tasks have reported. */
export function compareShuffleSizes(
  world: World<MapReduceState>,
  job: MapReduceJob | null,
  combiner: boolean,
): ShuffleSizeComparison {
  let combined: ShuffleDataSize = { bytes: 0, pairs: 0 }
  let emitted: ShuffleDataSize = { bytes: 0, pairs: 0 }
  job?.maps.forEach((task, index) => {
    const { report, output } = task
    if (report === null) return
    emitted = sum(emitted, { bytes: report.pairBytes, pairs: report.outputRecords })
    if (combiner)
      combined = report.partitions.reduce((all, { bytes, records }) => sum(all, { bytes, pairs: records }), combined)
    else if (output !== null) {
      const attempt = findMapAttempt(world, output.worker, formatAttemptId('map', index, output.attempt))
      combined = (attempt?.output ?? []).map(estimateCombinedSize).reduce(sum, combined)
    }
  })
  return { with: combined, without: emitted, combiner, fetched: fetchedBytes(world, job) }
}

function sum(a: ShuffleDataSize, b: ShuffleDataSize): ShuffleDataSize {
  return { bytes: a.bytes + b.bytes, pairs: a.pairs + b.pairs }
}

const combinedSizeCache = new WeakMap<MapOutputPartition, ShuffleDataSize>()

/** Estimates the size of a partition after a combiner, which would leave one pair per key. */
function estimateCombinedSize(partition: MapOutputPartition): ShuffleDataSize {
  return getOrCreate(combinedSizeCache, partition, () => {
    const pairs = [...new Map(parsePairs(partition.data)).entries()]
    return { bytes: pairs.reduce((all, pair) => all + payloadSizeOfPair(pair), 0), pairs: pairs.length }
  })
}

/**
 * Returns the bytes fetched by the accepted or running attempts. Data that a lost attempt had fetched does not count.
 */
function fetchedBytes(world: World<MapReduceState>, job: MapReduceJob | null): number {
  let bytes = 0
  job?.reduces.forEach(({ attempts, winner }, task) => {
    const main =
      attempts.find(({ attempt }) => attempt === winner?.attempt) ??
      attempts.find(({ state, backup }) => state === 'running' && !backup)
    if (main === undefined) return
    const attempt = findReduceAttempt(world, main.worker, formatAttemptId('reduce', task, main.attempt))
    for (const piece of attempt?.pieces ?? []) bytes += piece.bytes
  })
  return bytes
}
