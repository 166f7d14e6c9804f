import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { sumOfField, sumOverItems } from '../../collections.ts'
import type { SparkFunctionRunner } from './transformations.ts'
import type { RddAction, SparkRecord, SparkRecords } from './types.ts'

/** Spark's `spark.rdd.limit.scaleUpFactor`. */
const TAKE_SCALE_UP_FACTOR = 4
/** Spark overestimates the partitions that `take` still needs by this factor. */
const TAKE_OVERESTIMATE = 1.5

/**
 * Returns the partitions that an action's next job must compute. Most actions need all partitions. Like Spark's
 * `RDD.take`, `take` starts with one partition, and then estimates from the records found so far how many more it
 * needs.
 */
export function choosePartitionsForNextJob(
  { count }: RddAction,
  partitions: number,
  taskResults: readonly SparkRecords[],
): number[] {
  const scanned = taskResults.length
  const next = (wanted: number) => createArray(Math.min(wanted, partitions - scanned), (i) => scanned + i)
  if (count === undefined) return next(partitions)
  const found = sumOfField(taskResults, 'length')
  if (found >= count) return []
  if (scanned === 0) return next(1)
  const estimate = Math.ceil((TAKE_OVERESTIMATE * (count - found) * scanned) / found)
  return next(Math.min(estimate, scanned * TAKE_SCALE_UP_FACTOR))
}

export function applyRddActionToPartition(
  action: RddAction,
  records: SparkRecords,
  run: SparkFunctionRunner,
): SparkRecords {
  if (action.operation === 'count') return [records.length]
  if (action.operation === 'reduce' && records.length > 1) return run('fold', [records])
  return records.slice(0, action.count)
}

export function mergeTaskResultsOfRddAction(
  action: RddAction,
  taskResults: readonly SparkRecords[],
  run: SparkFunctionRunner,
): SparkRecord {
  const records = ([] as SparkRecords).concat(...taskResults)
  if (action.operation === 'count') return sumOverItems(records, Number)
  if (action.operation !== 'reduce') return records.slice(0, action.count)
  if (records.length === 0) throw new UserCodeError('reduce needs at least one record, but the RDD is empty.', action)
  return applyRddActionToPartition(action, records, run)[0] as SparkRecord
}
