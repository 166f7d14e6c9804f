import { encodeUtf8 } from '../../../engine/input/utf8.ts'
import { isObjectOrArray } from '../../../engine/text/collections.ts'
import type { SandboxWorkBudget } from '../../../sandbox/failures.ts'
import { sumOverItems } from '../../collections.ts'
import {
  bytesIncludingHadoopLengthPrefix,
  hadoopLengthPrefixBytes,
  PARTITION_FILE_OVERHEAD_BYTES,
} from '../../hadoopSizes.ts'
import { activeDependenciesOf, parentPartitionsOf } from '../program/dependencies.ts'
import { runSparkProgram } from '../program/programSandbox.ts'
import { memoizeSparkComputation, memoKeyOfSparkRecords } from '../program/resultCache.ts'
import type { Rdd, SparkProgram, SparkRecord, SparkRecords } from '../program/types.ts'
import { SPARK_SIMULATION_WORK_COSTS, subtractFromSparkWorkBudget } from '../program/workBudget.ts'
import {
  type RunningSparkTask,
  rddBlockId,
  type SparkExecutorState,
  type SparkRecordsSummary,
  type SparkTask,
  shuffleFileId,
  type TaskReport,
} from '../state.ts'

function sizeOfValue(value: SparkRecord): number {
  if (typeof value === 'number') return Number.isInteger(value) ? 4 : 8
  if (typeof value === 'string') return bytesIncludingHadoopLengthPrefix(encodeUtf8(value).length)
  if (!isObjectOrArray(value)) return 1
  const items: SparkRecords = Array.isArray(value) ? value : Object.entries(value).flat()
  return hadoopLengthPrefixBytes(items.length) + sumOverItems(items, sizeOfValue)
}

/**
 * Returns the bytes that records would take in a file. A pair is stored as its key and its value, each with a length
 * field.
 */
export function sparkRecordsSizeInBytes(records: SparkRecords): number {
  let bytes = 0
  for (const record of records) {
    const fields: SparkRecords = Array.isArray(record) && record.length === 2 ? record : [record]
    for (const field of fields) bytes += bytesIncludingHadoopLengthPrefix(sizeOfValue(field))
  }
  return bytes
}

const MAX_SAMPLE_RECORDS = 20

const sampleOf = (records: SparkRecords): SparkRecordsSummary => ({
  count: records.length,
  bytes: sparkRecordsSizeInBytes(records),
  sample: records.slice(0, MAX_SAMPLE_RECORDS),
})

/** Runs a task whose inputs have all arrived. Stored records are frozen, so a recording shares them between steps. */
export function computeSparkTask(
  state: SparkExecutorState,
  { task, fetched }: RunningSparkTask,
  program: SparkProgram,
  runBudget: SandboxWorkBudget,
): TaskReport {
  const { results, rdd, partition, shuffle, computes, inputs } = task
  // The cache key omits the executors and the attempt number, because these do not affect the task's records.
  const key = [
    ['task', results.map(memoKeyOfSparkRecords), rdd, partition, shuffle],
    computes.map((item) => [item.rdd, item.partition, item.isCached]),
    inputs.map(({ id, block }, i) => [id, block, memoKeyOfSparkRecords(fetched[i] as SparkRecords)]),
  ]
  const { outputs, warnings, ...sizes } = memoizeSparkComputation(program, key, runBudget, () =>
    computeOutputs(task, fetched, program, runBudget),
  )
  const cached = computes.filter(({ isCached }) => isCached)
  for (const [i, item] of cached.entries())
    state.cache[rddBlockId(item.rdd, item.partition)] = outputs[i] as SparkRecords
  const blocks = Object.freeze(outputs.slice(cached.length))
  if (shuffle !== null) state.shuffleFiles[shuffleFileId(shuffle, partition)] = blocks
  const result = shuffle === null ? (blocks[0] as SparkRecords) : null
  return Object.freeze({ task, ...sizes, result, ...(warnings.length > 0 && { warnings }) })
}

/**
 * Computes a task's records. `outputs` lists the partitions to cache, followed by the task's result or the blocks of
 * its shuffle file.
 */
function computeOutputs(
  task: SparkTask,
  fetched: RunningSparkTask['fetched'],
  program: SparkProgram,
  runBudget: SandboxWorkBudget,
) {
  const paused = runSparkProgram(program, task.results, runBudget)
  const { perTask, perTaskItem, perRecord, perResultCharacter } = SPARK_SIMULATION_WORK_COSTS
  const items = task.inputs.length + task.computes.length
  const taskWork = perTask + perTaskItem * items + perResultCharacter * paused.resultCharacters
  subtractFromSparkWorkBudget(runBudget, taskWork, paused.action?.line)
  const partitions = new Map<string, SparkRecords>()
  const shuffleBlocks = new Map<string, SparkRecords>()
  const cached: SparkRecords[] = []
  let [bytesRead, bytesShuffled] = [0, 0]
  task.inputs.forEach(({ id, block }, i) => {
    const records = fetched[i] as SparkRecords
    if (block === null) partitions.set(id, records)
    else {
      shuffleBlocks.set(`${id}_${block}`, records)
      bytesShuffled += PARTITION_FILE_OVERHEAD_BYTES + sparkRecordsSizeInBytes(records)
    }
  })

  const computed = task.computes.map(({ rdd, partition, isCached }) => {
    const { splits, line, isCheckpointed } = paused.rdds[rdd] as Rdd
    // Shuffle blocks are in map task order, not in arrival order, so a floating-point sum does not depend on timing.
    const blocks = activeDependenciesOf(paused.rdds[rdd] as Rdd).map((dependency) =>
      parentPartitionsOf(dependency, partition, paused.rdds).map(
        (source) =>
          (dependency.kind === 'narrow'
            ? partitions.get(rddBlockId(dependency.parent, source))
            : shuffleBlocks.get(`${shuffleFileId(dependency.shuffle, source)}_${partition}`)) as SparkRecords,
      ),
    )
    // The work is charged first, because a recording from a link may name one large block thousands of times.
    for (const { length } of blocks.flat()) subtractFromSparkWorkBudget(runBudget, perRecord * length, line)
    const inputs = blocks.map((parts) => parts.flat())
    const records = Object.freeze(paused.computePartition(rdd, partition, inputs))
    partitions.set(rddBlockId(rdd, partition), records)
    if (isCached) cached.push(records)
    if (!isCheckpointed) bytesRead += splits?.[partition]?.length ?? 0
    return sampleOf(records)
  })

  const output = partitions.get(rddBlockId(task.rdd, task.partition)) as SparkRecords
  const blocks =
    task.shuffle === null
      ? [paused.computeTaskResult(output, task.partition)]
      : paused.writeShuffle(task.shuffle, output, task.partition)
  const written = task.shuffle === null ? [] : blocks.map(sampleOf)
  return { computed, bytesRead, bytesShuffled, written, outputs: [...cached, ...blocks], warnings: paused.warnings }
}
