import type { ByteString } from '../../../engine/input/utf8.ts'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { escapeRecordedKey } from '../../../protocols/mapreduce/recorded/replay.ts'
import type { RecordedJob } from '../../../protocols/mapreduce/recorded/schema.ts'
import { keyOrderOfRecordedJob, partitionerOfRecordedJob } from '../../../protocols/mapreduce/recorded/shuffle.ts'
import type { KeyValuePair } from '../../../protocols/mapreduce/state.ts'
import { getOrCreate } from '../getOrCreate.ts'

const keyCounts = new WeakMap<RecordedJob, readonly KeyValuePair[]>()

/** Returns the keys that the mappers emitted, each with its number of pairs, most frequent first. */
export function countRecordedKeys(job: RecordedJob): readonly KeyValuePair[] {
  return getOrCreate(keyCounts, job, () => {
    const counts = new Map<string, number>()
    for (const [key] of job.maps.flatMap(({ output }) => output)) counts.set(key, (counts.get(key) ?? 0) + 1)
    return [...counts].sort(([, a], [, b]) => b - a).map(([key, count]) => [escapeRecordedKey(key), count])
  })
}

/** Sorts keys as the figure shows them, with `\t` for a tab, in the order of the job's comparator. */
export function sortRecordedKeys(job: RecordedJob, keys: readonly ByteString[]): ByteString[] {
  const compare = keyOrderOfRecordedJob(job)
  const withTabs = (key: ByteString) => key.replaceAll('\\t', '\t')
  return keys.toSorted((a, b) => compare(withTabs(a), withTabs(b)))
}

/** Explains why a key is at a reducer. The text continues the phrase "…, because". */
export function explainRecordedReducerChoice(job: RecordedJob, word: string, reducer: number): string {
  const [key = word] = job.reduces[reducer]?.input.find(([other]) => escapeRecordedKey(other) === word) ?? []
  if (partitionerOfRecordedJob(job)(encodeUtf8(key)) !== reducer)
    return 'the combiner emitted this key, and its output stays in the partition of its input'
  const hashed = job.partitioner?.options ? `its key fields ${job.partitioner.options}` : 'the key'
  return `the hash of ${hashed} mod ${job.reduces.length} is ${reducer}`
}
