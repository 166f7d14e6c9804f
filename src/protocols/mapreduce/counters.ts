import type { MapTaskReport, ReduceTaskReport } from './state.ts'

/** Returns Hadoop's record and byte counters, computed from the reports of the successful attempts. */
export function hadoopTaskCounters(maps: readonly MapTaskReport[], reduces: readonly ReduceTaskReport[]) {
  return {
    MAP_INPUT_RECORDS: sum(maps, ({ inputRecords }) => inputRecords),
    MAP_OUTPUT_RECORDS: sum(maps, ({ outputRecords }) => outputRecords),
    MAP_OUTPUT_BYTES: sum(maps, ({ outputBytes }) => outputBytes),
    COMBINE_INPUT_RECORDS: sum(maps, ({ combineInputRecords }) => combineInputRecords),
    COMBINE_OUTPUT_RECORDS: sum(maps, ({ combineOutputRecords }) => combineOutputRecords),
    REDUCE_INPUT_GROUPS: sum(reduces, ({ inputGroups }) => inputGroups),
    REDUCE_INPUT_RECORDS: sum(reduces, ({ inputRecords }) => inputRecords),
    REDUCE_OUTPUT_RECORDS: sum(reduces, ({ outputRecords }) => outputRecords),
    REDUCE_SHUFFLE_BYTES: sum(reduces, ({ shuffledBytes }) => shuffledBytes),
    // Not a Hadoop counter: the bytes of keys and values only. It is kept because the first version of Clusterscope
    // printed it, and scripts may rely on it.
    SHUFFLED_BYTES: sum(reduces, ({ pairBytes }) => pairBytes),
  }
}

function sum<T>(list: readonly T[], of: (item: T) => number): number {
  return list.reduce((total, item) => total + of(item), 0)
}
