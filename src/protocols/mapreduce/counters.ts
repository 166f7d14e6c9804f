import { sumOfField } from '../collections.ts'
import type { MapTaskReport, ReduceTaskReport } from './state.ts'

/** Returns Hadoop's record and byte counters, computed from the reports of the successful attempts. */
export function hadoopTaskCounters(maps: readonly MapTaskReport[], reduces: readonly ReduceTaskReport[]) {
  return {
    MAP_INPUT_RECORDS: sumOfField(maps, 'inputRecords'),
    MAP_OUTPUT_RECORDS: sumOfField(maps, 'outputRecords'),
    MAP_OUTPUT_BYTES: sumOfField(maps, 'outputBytes'),
    COMBINE_INPUT_RECORDS: sumOfField(maps, 'combineInputRecords'),
    COMBINE_OUTPUT_RECORDS: sumOfField(maps, 'combineOutputRecords'),
    REDUCE_INPUT_GROUPS: sumOfField(reduces, 'inputGroups'),
    REDUCE_INPUT_RECORDS: sumOfField(reduces, 'inputRecords'),
    REDUCE_OUTPUT_RECORDS: sumOfField(reduces, 'outputRecords'),
    REDUCE_SHUFFLE_BYTES: sumOfField(reduces, 'shuffledBytes'),
    // This counter does not exist in Hadoop. It counts only the bytes of keys and values, and users' scripts may rely
    // on it.
    SHUFFLED_BYTES: sumOfField(reduces, 'pairBytes'),
  }
}
