import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { toCanonicalJson } from '../../../engine/text/canonical.ts'
import { createArray, indexItemsBy } from '../../../engine/text/collections.ts'
import { formatCountWithSeparators } from '../../../engine/text/plural.ts'
import { SPARK_PROGRAM_LIMITS } from './limits.ts'
import { hashPartitionOfKey } from './partitioner.ts'
import type { SparkUserFunctionCallMode } from './programInterpreter.ts'
import type { Rdd, RddAction, SparkRecord, SparkRecords } from './types.ts'

/** Applies the function of one RDD or action to a list of items in the sandbox. */
export type SparkFunctionRunner = (mode: SparkUserFunctionCallMode, items: SparkRecords) => SparkRecords

type Pair = readonly [key: SparkRecord, value: SparkRecord]
type Group = readonly [key: SparkRecord, values: SparkRecord[]]

const MAX_QUOTED_CHARACTERS = 60

/** Computes a partition of an RDD that has parents. Grouping and joining run outside the sandbox, where they are fast. */
export function transformRecords(rdd: Rdd, inputs: readonly SparkRecords[], run: SparkFunctionRunner): SparkRecords {
  const [records = [], others = []] = inputs
  switch (rdd.operation) {
    case 'map':
    case 'flatMap':
      return run(rdd.operation, records)
    case 'filter': {
      const passes = run('test', records)
      return records.filter((_, index) => passes[index] === 1)
    }
    case 'mapValues': {
      const pairs = asPairs(rdd, records)
      const values = pairs.map(([, value]) => value)
      return run('map', values).map((value, index) => [(pairs[index] as Pair)[0], value])
    }
    case 'keys':
      return asPairs(rdd, records).map(([key]) => key)
    case 'values':
      return asPairs(rdd, records).map(([, value]) => value)
    case 'distinct':
      // In a shuffle, each record travels as the key of a pair.
      return withoutDuplicates(
        rdd.dependencies[0]?.kind === 'shuffle' ? asPairs(rdd, records).map(([key]) => key) : records,
      )
    case 'groupByKey':
      return [...groupPairs(rdd, records).values()]
    case 'reduceByKey':
      return reducePairs(rdd, records, run)
    case 'join':
      return joinPairs(rdd, records, others)
    default:
      return records.concat(others)
  }
}

/**
 * The map side of a shuffle: divides records into one bucket for each partition of `child`. As in PySpark, the result
 * of a custom partition function is taken modulo the number of partitions.
 */
export function splitIntoShuffleBuckets(
  child: Rdd,
  records: SparkRecords,
  run: SparkFunctionRunner,
  runPartitioner: SparkFunctionRunner,
): SparkRecords[] {
  const { partitions, partitioner } = child
  const buckets = createArray(partitions, (): SparkRecord[] => [])
  const pairs = combineOnMapSide(child, records, run)
  const keys = pairs.map(([key]) => key)
  const indexes =
    partitioner === 'custom'
      ? (runPartitioner('partition', keys) as number[]).map((index) => ((index % partitions) + partitions) % partitions)
      : keys.map((key) => hashPartitionOfKey(key, partitions))
  for (const [i, pair] of pairs.entries()) buckets[indexes[i] as number]?.push(pair)
  return buckets
}

/** Throws if a partition or a result is too large. */
export function throwIfPartitionOrResultTooLarge(
  { operation, line }: Rdd | RddAction,
  records: number,
  characters: number,
): void {
  const { recordsPerPartition, charactersPerPartition } = SPARK_PROGRAM_LIMITS
  if (records <= recordsPerPartition && characters <= charactersPerPartition) return
  const limit =
    records > recordsPerPartition
      ? formatCountWithSeparators(recordsPerPartition, 'record')
      : `${formatCountWithSeparators(charactersPerPartition, 'character')} of JSON`
  throw new UserCodeError(`${operation} gives more than ${limit} for one partition or result.`, { line })
}

function combineOnMapSide(child: Rdd, records: SparkRecords, run: SparkFunctionRunner): readonly Pair[] {
  if (child.operation === 'reduceByKey') return reducePairs(child, records, run)
  if (child.operation !== 'distinct') return asPairs(child, records)
  return withoutDuplicates(records).map((record) => [record, null])
}

function withoutDuplicates(records: SparkRecords): SparkRecords {
  return [...indexItemsBy(records, (record) => identityOf(record)).values()]
}

function asPairs({ operation, line, column }: Rdd, records: SparkRecords): readonly Pair[] {
  const other = records.find((record) => !Array.isArray(record) || record.length !== 2)
  if (other === undefined) return records as readonly Pair[]
  const json = JSON.stringify(other)
  const quoted = json.length > MAX_QUOTED_CHARACTERS ? `${json.slice(0, MAX_QUOTED_CHARACTERS)}…` : json
  throw new UserCodeError(`${operation} needs [key, value] pairs, but one record is ${quoted}.`, { line, column })
}

/**
 * Returns a value that represents a key in a `Map`, so that arrays and objects with equal contents count as the same
 * key.
 */
const identityOf = (key: SparkRecord): unknown =>
  typeof key === 'object' ? toCanonicalJson(key) : typeof key === 'string' ? `"${key}` : key

function groupPairs(rdd: Rdd, records: SparkRecords): Map<unknown, Group> {
  const groups = new Map<unknown, Group>()
  for (const [key, value] of asPairs(rdd, records)) {
    const identity = identityOf(key)
    const group = groups.get(identity)
    if (group === undefined) groups.set(identity, [key, [value]])
    else group[1].push(value)
  }
  return groups
}

function reducePairs(rdd: Rdd, records: SparkRecords, run: SparkFunctionRunner): Pair[] {
  const groups = [...groupPairs(rdd, records).values()]
  const lists = groups.map(([, values]) => values).filter((values) => values.length > 1)
  const reduced = run('fold', lists)
  let next = 0
  return groups.map(([key, values]) => [key, (values.length > 1 ? reduced[next++] : values[0]) as SparkRecord])
}

function joinPairs(rdd: Rdd, left: SparkRecords, right: SparkRecords): Pair[] {
  const groups = groupPairs(rdd, right)
  const joined: Pair[] = []
  let characters = 0
  for (const [key, value] of asPairs(rdd, left)) {
    for (const other of groups.get(identityOf(key))?.[1] ?? []) {
      const pair: Pair = [key, [value, other]]
      // The output of a join can be quadratic, so check the limits while it grows.
      characters += JSON.stringify(pair).length
      throwIfPartitionOrResultTooLarge(rdd, joined.push(pair), characters)
    }
  }
  return joined
}
