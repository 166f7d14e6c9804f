import { sumOverItems } from './data/collections.ts'
import type { MapTaskReport, ReduceTaskReport } from './state.ts'

/** Returns Hadoop's record and byte counters, computed from the reports of the successful attempts. */
export function hadoopTaskCounters(maps: readonly MapTaskReport[], reduces: readonly ReduceTaskReport[]) {
  return {
    MAP_INPUT_RECORDS: sumOverItems(maps, ({ inputRecords }) => inputRecords),
    MAP_OUTPUT_RECORDS: sumOverItems(maps, ({ outputRecords }) => outputRecords),
    MAP_OUTPUT_BYTES: sumOverItems(maps, ({ outputBytes }) => outputBytes),
    COMBINE_INPUT_RECORDS: sumOverItems(maps, ({ combineInputRecords }) => combineInputRecords),
    COMBINE_OUTPUT_RECORDS: sumOverItems(maps, ({ combineOutputRecords }) => combineOutputRecords),
    REDUCE_INPUT_GROUPS: sumOverItems(reduces, ({ inputGroups }) => inputGroups),
    REDUCE_INPUT_RECORDS: sumOverItems(reduces, ({ inputRecords }) => inputRecords),
    REDUCE_OUTPUT_RECORDS: sumOverItems(reduces, ({ outputRecords }) => outputRecords),
    REDUCE_SHUFFLE_BYTES: sumOverItems(reduces, ({ shuffledBytes }) => shuffledBytes),
    // Not a Hadoop counter: the bytes of keys and values only. It is kept because the first version of Clusterscope
    // printed it, and scripts may rely on it.
    SHUFFLED_BYTES: sumOverItems(reduces, ({ pairBytes }) => pairBytes),
  }
}
