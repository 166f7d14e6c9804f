import type { Address } from '../../engine/kernel/role.ts'
import type { Sentence } from '../../engine/record/stepNote.ts'
import { formatCount } from '../../engine/text/plural.ts'
import type { Rdd } from '../../protocols/spark/program/types.ts'
import { SPARK_DRIVER_ADDRESS, type SparkTask } from '../../protocols/spark/state.ts'
import { nodeInSentence, say } from '../sentence.ts'

/** Returns the id that the code listing uses for a line of the user's program. Lines are numbered from 1. */
export const sparkProgramLineId = (line: number): string => `program.${line}`

export const DRIVER_AS_SENTENCE_SUBJECT: Sentence = say`The ${nodeInSentence(SPARK_DRIVER_ADDRESS)}`

export const executorAsSentenceSubject = (name: Address): Sentence => say`Executor ${nodeInSentence(name)}`

export const formatSparkTask = ({ stage, partition }: SparkTask): string => `task ${partition} of stage ${stage}`

export const formatRddName = ({ name, operation }: Rdd): string =>
  name === null ? `the RDD from ${operation}()` : `the RDD “${name}”`

export const formatRddPartition = (rdd: Rdd, partition: number): string =>
  `partition ${partition} of ${formatRddName(rdd)}`

/** Returns "1 cached partition and 2 shuffle files", or an empty string if there is no data. */
export function formatCacheAndShuffleFileCounts(cached: number, files: number): string {
  const counts = [
    cached > 0 && formatCount(cached, 'cached partition'),
    files > 0 && formatCount(files, 'shuffle file'),
  ]
  return counts.filter(Boolean).join(' and ')
}
