// Hadoop's partitioning and sorting for a prerecorded job. The simulator can repeat these steps, because they run none
// of the user's commands.

import type { ByteString } from '../../../engine/input/utf8.ts'
import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { createKeyComparator } from '../hadoop/keyComparator.ts'
import type { KeyFieldOptions } from '../hadoop/keyFields.ts'
import { createPartitioner } from '../hadoop/keyPartitioner.ts'
import type { PrerecordedJob, PrerecordedKeyValuePair, PrerecordedMapTask } from './schema.ts'

const withByteSeparator = (fields: PrerecordedJob['partitioner']): KeyFieldOptions | undefined =>
  fields && { options: fields.options, separator: encodeUtf8(fields.separator) }

export const partitionerOfPrerecordedJob = (job: PrerecordedJob): ((key: ByteString) => number) =>
  createPartitioner(withByteSeparator(job.partitioner), job.reduces.length)

export const keyComparatorOfPrerecordedJob = (job: PrerecordedJob): ((a: ByteString, b: ByteString) => number) =>
  createKeyComparator(withByteSeparator(job.comparator)).compare

/** Returns the pairs that a map task writes to its local disk for each reducer. */
export function partitionPrerecordedMapOutput(
  job: PrerecordedJob,
  task: PrerecordedMapTask,
): PrerecordedKeyValuePair[][] {
  if (task.combined !== undefined) return task.combined
  const reducerOf = partitionerOfPrerecordedJob(job)
  const compare = keyComparatorOfPrerecordedJob(job)
  const partitions = job.reduces.map((): { key: ByteString; pair: PrerecordedKeyValuePair }[] => [])
  for (const pair of task.output) {
    const key = encodeUtf8(pair[0])
    partitions[reducerOf(key)]?.push({ key, pair })
  }
  return partitions.map((entries) => entries.sort((a, b) => compare(a.key, b.key)).map(({ pair }) => pair))
}
