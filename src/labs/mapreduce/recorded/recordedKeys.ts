import { groups } from 'd3-array'
import type { ByteString } from '../../../engine/input/utf8.ts'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { cacheByIdentity } from '../../../protocols/collections.ts'
import { escapeTabsInKey } from '../../../protocols/mapreduce/recorded/replay.ts'
import type { PrerecordedJob } from '../../../protocols/mapreduce/recorded/schema.ts'
import {
  keyComparatorOfPrerecordedJob,
  partitionerOfPrerecordedJob,
} from '../../../protocols/mapreduce/recorded/shuffle.ts'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'

/** Returns the keys that the mappers emitted, each with its number of pairs, most frequent first. */
export const countPairsPerKeyInPrerecordedJob = cacheByIdentity(({ maps }: PrerecordedJob): readonly KeyValuePair[] =>
  groups(
    maps.flatMap(({ output }) => output),
    ([key]) => key,
  )
    .map(([key, { length }]) => [escapeTabsInKey(key), length] as const)
    .sort(([, a], [, b]) => b - a),
)

/** Sorts keys with the job's comparator. The keys are in their display form, in which a tab is written as `\t`. */
export function sortKeysOfPrerecordedJob(job: PrerecordedJob, keys: readonly ByteString[]): ByteString[] {
  const compare = keyComparatorOfPrerecordedJob(job)
  const withTabs = (key: ByteString) => key.replaceAll('\\t', '\t')
  return keys.toSorted((a, b) => compare(withTabs(a), withTabs(b)))
}

/** Explains why a key is at a reducer. The text continues the phrase "…, because". */
export function explainPrerecordedKeyPartitioning(job: PrerecordedJob, word: string, reducer: number): string {
  const [key = word] = job.reduces[reducer]?.input.find(([other]) => escapeTabsInKey(other) === word) ?? []
  if (partitionerOfPrerecordedJob(job)(encodeUtf8(key)) !== reducer)
    return 'the combiner emitted this key, and its output stays in the partition of its input'
  const hashed = job.partitioner?.options ? `its key fields ${job.partitioner.options}` : 'the key'
  return `the hash of ${hashed} mod ${job.reduces.length} is ${reducer}`
}
