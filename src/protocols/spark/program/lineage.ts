import { inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { findPositionInStack } from '../../../sandbox/failures.ts'
import { SPARK_PROGRAM_LIMITS } from './limits.ts'
import { SPARK_PROGRAM_FILE_NAME } from './setupScript.ts'
import type { Rdd, RddDependency, RddOperation, SparkProgram, SparkRecords } from './types.ts'
import { findAssignedVariables } from './variableNames.ts'

/** A transformation, as the sandbox recorded it. */
export interface RddCall {
  readonly operation: RddOperation
  readonly parents: readonly number[]
  /** The number of partitions, if the call gives one. */
  readonly partitions?: number
  readonly file?: string
  readonly records?: SparkRecords
  readonly isCached: boolean
  readonly stack: string
}

type RddShape = Pick<Rdd, 'partitions' | 'partitioner' | 'dependencies' | 'splits'>

/** Spark's `defaultMinPartitions` is at most this number. */
const DEFAULT_FILE_PARTITIONS = 2
/** Spark does not reuse a partitioner if another parent has this many times as many partitions. */
const MAX_PARTITIONER_RATIO = 10

export function buildLineage(calls: readonly RddCall[], program: SparkProgram): Rdd[] {
  const names = findAssignedVariables(program.source)
  const iterations = new Map<string, number>()
  const rdds: Rdd[] = []
  let shuffles = 0
  for (const [id, call] of calls.entries()) {
    const { operation, isCached } = call
    const { line = 1, column = 1 } = findPositionInStack(call.stack, SPARK_PROGRAM_FILE_NAME)
    const position = `${line}:${column}`
    const iteration = iterations.get(position) ?? 0
    iterations.set(position, iteration + 1)
    const parents = call.parents.map((parent) => rdds[parent] as Rdd)
    const shape = shapeOf(call, parents, program, (parent) => ({ kind: 'shuffle', parent, shuffle: shuffles++ }))
    const max = SPARK_PROGRAM_LIMITS.partitionsPerRdd
    if (shape.partitions === 0)
      throw new UserCodeError('textFile has no file to read, because the scenario has no input.', { line, column })
    if (shape.partitions > max)
      throw new UserCodeError(`${operation} gives ${shape.partitions} partitions, but the limit is ${max}.`, {
        line,
        column,
      })
    rdds.push({ id, name: names.get(position) ?? null, operation, line, column, iteration, ...shape, isCached })
  }
  return rdds
}

const narrow = (parent: number, offset = 0): RddDependency => ({ kind: 'narrow', parent, offset })
const hasPartitioner = (rdd: Rdd, partitions: number) => rdd.partitioner !== null && rdd.partitions === partitions

function shapeOf(
  call: RddCall,
  parents: readonly Rdd[],
  { files, defaultParallelism }: SparkProgram,
  shuffle: (parent: number) => RddDependency,
): RddShape {
  const first = parents[0] as Rdd
  switch (call.operation) {
    case 'textFile': {
      const splits = splitFiles(
        files,
        call.file,
        call.partitions ?? Math.min(defaultParallelism, DEFAULT_FILE_PARTITIONS),
      )
      return { partitions: splits.length, partitioner: null, dependencies: [], splits }
    }
    case 'parallelize':
      return { partitions: call.partitions ?? defaultParallelism, partitioner: null, dependencies: [] }
    // These operations may change the keys, so Spark forgets the partitioner.
    case 'map':
    case 'flatMap':
    case 'keys':
    case 'values':
      return { partitions: first.partitions, partitioner: null, dependencies: [narrow(first.id)] }
    case 'filter':
    case 'mapValues':
      return { partitions: first.partitions, partitioner: first.partitioner, dependencies: [narrow(first.id)] }
    case 'union': {
      const second = parents[1] as Rdd
      const isAligned = parents.every((parent) => hasPartitioner(parent, first.partitions))
      const offset = isAligned ? 0 : first.partitions
      const dependencies = [narrow(first.id), narrow(second.id, offset)]
      return { partitions: offset + second.partitions, partitioner: isAligned ? 'hash' : null, dependencies }
    }
    case 'distinct': {
      const partitions = call.partitions ?? first.partitions
      // Equal records have equal keys, so a partitioner has already put them in the same partition.
      if (hasPartitioner(first, partitions))
        return { partitions, partitioner: 'hash', dependencies: [narrow(first.id)] }
      // Otherwise Spark runs map, reduceByKey and map. The last map drops the partitioner.
      return { partitions, partitioner: null, dependencies: [shuffle(first.id)] }
    }
    case 'groupByKey':
    case 'reduceByKey':
    case 'join':
    case 'partitionBy': {
      const partitions = call.partitions ?? defaultShufflePartitions(parents)
      const dependencies = parents.map((rdd) => (hasPartitioner(rdd, partitions) ? narrow(rdd.id) : shuffle(rdd.id)))
      return { partitions, partitioner: 'hash', dependencies }
    }
  }
}

/** Spark's `Partitioner.defaultPartitioner`, without the setting `spark.default.parallelism`. */
function defaultShufflePartitions(parents: readonly Rdd[]): number {
  const largest = Math.max(...parents.map(({ partitions }) => partitions))
  const reusable = Math.max(...parents.map(({ partitions, partitioner }) => (partitioner === null ? 0 : partitions)))
  return largest < reusable * MAX_PARTITIONER_RATIO ? reusable : largest
}

/** Like Hadoop's `FileInputFormat.getSplits`, this rounds the split size down, so there may be more splits than asked. */
function splitFiles(files: SparkProgram['files'], name: string | undefined, minSplits: number) {
  const named = [...files.entries()].filter(([, file]) => file.name === name)
  const chosen = named.length > 0 ? named : [...files.entries()]
  const bytes = chosen.reduce((sum, [, { data }]) => sum + data.length, 0)
  const splitBytes = Math.max(1, Math.floor(bytes / minSplits))
  return chosen.flatMap(([file, { data }]) =>
    inputSplitRanges(data.length, splitBytes).map((range) => ({ file, ...range })),
  )
}
