import { inputSplitRanges } from '../../../engine/input/inputSplits.ts'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'
import { descendingBy, maxOverItems, namesOfItems } from '../../../engine/text/collections.ts'
import { sumOverItems } from '../../collections.ts'
import { matchInputFiles } from './inputPaths.ts'
import { SPARK_PROGRAM_LIMITS } from './limits.ts'
import type { Rdd, RddDependency, SparkProgram, SparkRecords, SparkWarning } from './types.ts'

/** A transformation, as the sandbox recorded it. */
export interface CapturedRddTransformationCall
  extends Pick<Rdd, 'operation' | 'name' | 'line' | 'column' | 'isCached' | 'partitionFunction'> {
  readonly parents: readonly number[]
  /** The number of partitions, if the call gives one. */
  readonly partitions?: number
  readonly file?: string
  readonly records?: SparkRecords
  /** Whether another transformation or an action has read the RDD. */
  readonly isUsed?: boolean
}

type Partitioning = Pick<Rdd, 'partitions' | 'partitioner' | 'partitionFunction'>
type RddShape = Partitioning & Pick<Rdd, 'dependencies' | 'splits'>

/** Spark's `defaultMinPartitions` is at most this number. */
const DEFAULT_FILE_PARTITIONS = 2
/** Spark does not reuse a partitioner if another parent has this many times as many partitions. */
const MAX_PARTITIONER_RATIO = 10
const UNION_ADVICE =
  'A union has the partitions of both RDDs. In a loop, set their number after each union, for example with distinct(n).'

export function buildLineage(
  calls: readonly CapturedRddTransformationCall[],
  program: SparkProgram,
): { rdds: Rdd[]; warnings: SparkWarning[] } {
  const iterations = new Map<string, number>()
  const rdds: Rdd[] = []
  const warnings: SparkWarning[] = []
  const fileNames = namesOfItems(program.files)
  /**
   * For each file, the first path that matched only this file. It is used to warn if two different paths read the same
   * file.
   */
  const pathsByFile = new Map<number | undefined, string>()
  const findFiles = ({ file: path = '', line }: CapturedRddTransformationCall) => {
    const { files, warning } = matchInputFiles(path, fileNames, line)
    const [file] = files
    const other = files.length === 1 ? (pathsByFile.get(file) ?? path) : path
    if (files.length === 1) pathsByFile.set(file, other)
    const repeated = other === path ? undefined : `The paths "${other}" and "${path}" read the same input file.`
    const text = warning ?? repeated
    if (text !== undefined) warnings.push({ code: 'inputPath', line, text })
    return files
  }
  let shuffles = 0
  const shuffle = (parent: number): RddDependency => ({ kind: 'shuffle', parent, shuffle: shuffles++ })
  for (const [id, call] of calls.entries()) {
    const { operation, name, line, column, isCached } = call
    const position = `${line}:${column}`
    const iteration = iterations.get(position) ?? 0
    iterations.set(position, iteration + 1)
    const parents = call.parents.map((parent) => rdds[parent] as Rdd)
    const shape = shapeOf(call, parents, program, shuffle, findFiles)
    const max = SPARK_PROGRAM_LIMITS.partitionsPerRdd
    if (shape.partitions > max) {
      const advice = operation === 'union' ? UNION_ADVICE : 'Ask for fewer partitions, or read fewer files.'
      const reason = `${operation} gives ${shape.partitions} partitions, but the limit is ${max}. ${advice}`
      throw new UserCodeError(reason, { line, column })
    }
    rdds.push({ id, name, operation, line, column, iteration, ...shape, isCached })
  }
  return { rdds, warnings }
}

const narrow = (parent: number, offset = 0): RddDependency => ({ kind: 'narrow', parent, offset })

const partitioningOf = ({ partitions, partitioner, partitionFunction }: Partitioning): Partitioning =>
  partitionFunction === undefined ? { partitions, partitioner } : { partitions, partitioner, partitionFunction }

const hasPartitioner = (rdd: Rdd, wanted: Partitioning) =>
  rdd.partitioner !== null && rdd.partitions === wanted.partitions && rdd.partitionFunction === wanted.partitionFunction

function shapeOf(
  call: CapturedRddTransformationCall,
  parents: readonly Rdd[],
  { files, defaultParallelism }: SparkProgram,
  shuffle: (parent: number) => RddDependency,
  findFiles: (call: CapturedRddTransformationCall) => readonly number[],
): RddShape {
  const first = parents[0] as Rdd
  switch (call.operation) {
    case 'textFile': {
      const splits = splitFiles(
        files,
        findFiles(call),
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
      return { ...partitioningOf(first), dependencies: [narrow(first.id)] }
    case 'union': {
      const second = parents[1] as Rdd
      if (parents.every((parent) => hasPartitioner(parent, first)))
        return { ...partitioningOf(first), dependencies: [narrow(first.id), narrow(second.id)] }
      const dependencies = [narrow(first.id), narrow(second.id, first.partitions)]
      return { partitions: first.partitions + second.partitions, partitioner: null, dependencies }
    }
    case 'distinct': {
      const partitions = call.partitions ?? first.partitions
      // Equal records have equal keys, so a partitioner has already put them in the same partition.
      if (first.partitioner !== null && first.partitions === partitions)
        return { ...partitioningOf(first), dependencies: [narrow(first.id)] }
      // Otherwise Spark runs map, reduceByKey and map. The last map drops the partitioner.
      return { partitions, partitioner: null, dependencies: [shuffle(first.id)] }
    }
    case 'groupByKey':
    case 'reduceByKey':
    case 'join':
    case 'partitionBy': {
      const { partitions, partitionFunction } = call
      const partitioner = partitionFunction === undefined ? 'hash' : 'custom'
      const wanted = partitioningOf(
        partitions === undefined ? defaultPartitioning(parents) : { ...call, partitions, partitioner },
      )
      const dependencies = parents.map((rdd) => (hasPartitioner(rdd, wanted) ? narrow(rdd.id) : shuffle(rdd.id)))
      return { ...wanted, dependencies }
    }
  }
}

/** Spark's `Partitioner.defaultPartitioner`, without the setting `spark.default.parallelism`. */
function defaultPartitioning(parents: readonly Rdd[]): Partitioning {
  const largest = maxOverItems(parents, ({ partitions }) => partitions)
  const [reusable] = parents.filter(({ partitioner }) => partitioner !== null).sort(descendingBy('partitions'))
  return reusable !== undefined && largest < reusable.partitions * MAX_PARTITIONER_RATIO
    ? reusable
    : { partitions: largest, partitioner: 'hash' }
}

/**
 * Like Hadoop's `FileInputFormat.getSplits`, this rounds the split size down, so there may be more splits than asked.
 */
function splitFiles(files: SparkProgram['files'], chosen: readonly number[], minSplits: number) {
  const sizeOf = (file: number) => files[file]?.data.length ?? 0
  const bytes = sumOverItems(chosen, sizeOf)
  const splitBytes = Math.max(1, Math.floor(bytes / minSplits))
  return chosen.flatMap((file) => inputSplitRanges(sizeOf(file), splitBytes).map((range) => ({ file, ...range })))
}
