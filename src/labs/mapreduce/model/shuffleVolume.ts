import { sum } from 'd3-array'
import type { World } from '../../../engine/kernel/world.ts'
import { cacheByIdentity, sumOfField } from '../../../protocols/collections.ts'
import { parsePairs, payloadSizeOfPair } from '../../../protocols/mapreduce/data/pairs.ts'
import {
  formatAttemptId,
  type MapOutputPartition,
  type MapReduceJob,
  type MapReduceState,
} from '../../../protocols/mapreduce/state.ts'
import { findWorkerStateForDisplayedJob } from './attempts.ts'

/** The size of the finished map tasks' output, with and without the combiner. */
export interface ShuffleSizeWithAndWithoutCombiner {
  /** The bytes and pairs with the combiner, and without it. */
  readonly with: ShuffleDataSize
  readonly without: ShuffleDataSize
  /**
   * Whether the run uses the combiner. Only one of the sizes `with` and `without` is therefore simulated. The other
   * size is computed from the map tasks' reports or output.
   */
  readonly combiner: boolean
  /** The bytes that the reducers have fetched so far. */
  readonly fetched: number
}

interface ShuffleDataSize {
  readonly bytes: number
  readonly pairs: number
}

/** Adds up the output sizes that the finished map tasks have reported. */
export function measureCombinerEffectOnShuffle(
  world: World<MapReduceState>,
  job: MapReduceJob | null,
  combiner: boolean,
): ShuffleSizeWithAndWithoutCombiner {
  const emitted: ShuffleDataSize[] = []
  const combined: ShuffleDataSize[] = []
  job?.maps.forEach(({ report, output }, index) => {
    if (report === null) return
    emitted.push({ bytes: report.pairBytes, pairs: report.outputRecords })
    if (combiner) combined.push(...report.partitions.map(({ bytes, records }) => ({ bytes, pairs: records })))
    else if (output !== null) {
      const attempt = findWorkerStateForDisplayedJob(world, output.worker)?.maps[
        formatAttemptId('map', index, output.attempt)
      ]
      combined.push(...(attempt?.output ?? []).map(estimateCombinedSize))
    }
  })
  return { with: totalOf(combined), without: totalOf(emitted), combiner, fetched: fetchedBytes(world, job) }
}

function totalOf(sizes: readonly ShuffleDataSize[]): ShuffleDataSize {
  return { bytes: sumOfField(sizes, 'bytes'), pairs: sumOfField(sizes, 'pairs') }
}

/** Estimates the size of a partition after a combiner, which would leave one pair per key. */
const estimateCombinedSize = cacheByIdentity(({ data }: MapOutputPartition): ShuffleDataSize => {
  const pairs = new Map(parsePairs(data))
  return { bytes: sum(pairs, payloadSizeOfPair), pairs: pairs.size }
})

/**
 * Returns the bytes fetched by the accepted or running attempts. Data that a lost attempt had fetched does not count.
 */
function fetchedBytes(world: World<MapReduceState>, job: MapReduceJob | null): number {
  return sum(job?.reduces ?? [], ({ attempts, winner }, task) => {
    const main =
      attempts.find(({ attempt }) => attempt === winner?.attempt) ??
      attempts.find(({ state, backup }) => state === 'running' && !backup)
    const attempt =
      main && findWorkerStateForDisplayedJob(world, main.worker)?.reduces[formatAttemptId('reduce', task, main.attempt)]
    return sumOfField(attempt?.pieces ?? [], 'bytes')
  })
}
