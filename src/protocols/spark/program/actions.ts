import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { sumOfField, sumOverItems } from '../../collections.ts'
import { asSparkPairs, quoteSparkRecord } from './recordChecks.ts'
import { chooseRangeBounds, sampleKeysOfPartition, sortSparkPairs } from './sorting.ts'
import { keySparkRecordsBy, type SparkFunctionRunner } from './transformations.ts'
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
  { operation, count, jobs }: RddAction,
  partitions: number,
  taskResults: readonly SparkRecords[],
): number[] {
  const scanned = taskResults.length
  const next = (wanted: number) => createArray(Math.min(wanted, partitions - scanned), (i) => scanned + i)
  if (jobs !== undefined) {
    const lastScanned = jobs.flat()[scanned - 1]
    return [...(jobs[jobs.findIndex((job) => job.at(-1) === lastScanned) + 1] ?? [])]
  }
  if (count === undefined || (count > 0 && operation !== 'take' && operation !== 'first')) return next(partitions)
  const found = sumOfField(taskResults, 'length')
  if (found >= count) return []
  if (scanned === 0) return next(1)
  const estimate = Math.ceil((TAKE_OVERESTIMATE * (count - found) * scanned) / found)
  return next(Math.min(estimate, scanned * TAKE_SCALE_UP_FACTOR))
}

/** Whether the action is a step that Spark needs for an operation, so that the program never sees its result. */
export const isInternalAction = ({ sortPreparation, purpose }: Pick<RddAction, 'sortPreparation' | 'purpose'>) =>
  sortPreparation !== undefined || purpose !== undefined

/** Whether the result of an action is a list of records. Any other result is one value, even if it is an array. */
export const returnsRecords = ({ operation, count }: RddAction): boolean =>
  operation === 'collect' || operation === 'toLocalIterator' || (count !== undefined && operation !== 'first')

const toText = (record: SparkRecord): string => (typeof record === 'string' ? record : JSON.stringify(record))

/** The property names of an object are strings, so two keys such as `1` and `'1'` would overwrite each other. */
function toObjectOfCounts(action: RddAction, records: SparkRecords): SparkRecord {
  const pairs = asSparkPairs(action, records)
  const keysByName = new Map<string, SparkRecord>()
  for (const [key] of pairs) {
    const other = keysByName.get(toText(key))
    if (other !== undefined)
      throw new UserCodeError(
        `${action.operation} returns an object, which cannot keep the keys ${quoteSparkRecord(other)} and ${quoteSparkRecord(key)} apart. Convert the keys to one type, or count them with reduceByKey.`,
        action,
      )
    keysByName.set(toText(key), key)
  }
  return Object.fromEntries(pairs.map(([key, count]) => [toText(key), count]))
}

/** Returns the result of one task. `partitions` is the number of partitions of the action's RDD. */
export function applyRddActionToPartition(
  action: RddAction,
  records: SparkRecords,
  run: SparkFunctionRunner,
  partitions: number,
): SparkRecords {
  switch (action.operation) {
    case 'count':
      return [records.length]
    case 'reduce':
      return records.length > 1 ? run('fold', [records]) : records
    case 'sum': {
      const other = records.find((record) => typeof record !== 'number')
      if (other === undefined) return [sumOverItems(records, Number)]
      throw new UserCodeError(`sum needs numbers, but one record is ${quoteSparkRecord(other)}.`, action)
    }
    case 'top':
    case 'takeOrdered':
      return sortSparkPairs(action, keySparkRecordsBy(run, records), action.operation === 'top')
        .slice(0, action.count)
        .map(([, record]) => record)
    case 'sortBy':
    case 'sortByKey': {
      const keys =
        action.operation === 'sortBy' ? run('map', records) : asSparkPairs(action, records).map(([key]) => key)
      return sampleKeysOfPartition(keys, action.sortPartitions ?? partitions, partitions)
    }
    case 'foreach':
      return run('each', records)
    case 'saveAsTextFile':
      return records.map(toText)
    default:
      return records.slice(0, action.count)
  }
}

export function mergeTaskResultsOfRddAction(
  action: RddAction,
  taskResults: readonly SparkRecords[],
  run: SparkFunctionRunner,
): SparkRecord {
  const { operation, returnsNothing, sortPreparation, sortPartitions = taskResults.length } = action
  const records = taskResults.flat()
  if (returnsNothing) return null
  if (sortPreparation) return chooseRangeBounds(action, asSparkPairs(action, records), sortPartitions)
  if (operation === 'count') return sumOverItems(records, Number)
  if (operation.startsWith('countBy')) return toObjectOfCounts(action, records)
  // The remaining actions treat the results of their tasks like the records of one more partition.
  const merged = applyRddActionToPartition(action, records, run, 1)
  if (returnsRecords(action)) return merged
  if (merged.length === 0)
    throw new UserCodeError(`${operation} needs at least one record, but the RDD is empty.`, action)
  return merged[0] as SparkRecord
}
