import {
  createPropertySuite,
  createVerdictFromViolations,
  nothingToCheckVerdict,
  type PropertyVerdict,
} from '../../engine/checker/property.ts'
import { isEqualData } from '../../engine/checker/storage/plainData.ts'
import type { World } from '../../engine/kernel/world.ts'
import { cacheByIdentity, getOrCompute } from '../collections.ts'
import { activeDependenciesOf, parentPartitionsOf } from './program/dependencies.ts'
import { runSparkProgram } from './program/programSandbox.ts'
import { memoizeSparkComputation } from './program/resultCache.ts'
import type { Rdd, RddAction, SparkProgram, SparkRecord, SparkRecords } from './program/types.ts'
import {
  type PartitionToCompute,
  rddBlockId,
  SPARK_DRIVER_ADDRESS,
  type SparkNodeState,
  type SparkTask,
  shuffleFileId,
  sparkDriverOf,
  sparkExecutorOf,
} from './state.ts'

/** The results of a run on one machine, with the cached partitions and shuffle files that it has computed so far. */
interface DirectRun {
  results: SparkRecords
  readonly cache: Map<string, SparkRecords>
  readonly shuffleFiles: Map<string, readonly SparkRecords[]>
}

const directRunOf = cacheByIdentity<SparkProgram, DirectRun>(() => ({
  results: [],
  cache: new Map(),
  shuffleFiles: new Map(),
}))

/** Evaluates the next action without stages, tasks or messages. */
function evaluateNextAction(program: SparkProgram, { results, cache, shuffleFiles }: DirectRun): SparkRecord {
  const paused = runSparkProgram(program, results)
  // Keep uncached partitions only during this action. The next action must compute them again, because the variables
  // that their functions read may have changed.
  const uncached = new Map<string, SparkRecords>()
  function recordsOf(rdd: number, partition: number): SparkRecords {
    const { isCached, unpersistCalls = [] } = paused.rdds[rdd] as Rdd
    return getOrCompute(isCached ? cache : uncached, `${rddBlockId(rdd, partition)} ${unpersistCalls.length}`, () => {
      const inputs = activeDependenciesOf(paused.rdds[rdd] as Rdd).map((dependency) =>
        parentPartitionsOf(dependency, partition, paused.rdds).flatMap((source) => {
          if (dependency.kind === 'narrow') return recordsOf(dependency.parent, source)
          const write = () => paused.writeShuffle(dependency.shuffle, recordsOf(dependency.parent, source), source)
          return getOrCompute(shuffleFiles, shuffleFileId(dependency.shuffle, source), write)[partition] as SparkRecords
        }),
      )
      return paused.computePartition(rdd, partition, inputs)
    })
  }
  const taskResults: SparkRecords[] = []
  for (let next = paused.nextJobPartitions([]); next.length > 0; next = paused.nextJobPartitions(taskResults))
    for (const partition of next)
      taskResults.push(paused.computeTaskResult(recordsOf((paused.action as RddAction).rdd, partition), partition))
  return paused.mergeTaskResults(taskResults)
}

function directResultOf(program: SparkProgram, action: number): SparkRecord | undefined {
  return memoizeSparkComputation(program, ['direct', action], undefined, () => {
    const direct = directRunOf(program)
    // The second condition stops at the program's end. If the simulated run got a wrong result, it may have called more
    // actions than this run does.
    while (direct.results.length <= action && runSparkProgram(program, direct.results).action !== null)
      direct.results = [...direct.results, evaluateNextAction(program, direct)]
    return { result: direct.results[action] }
  }).result
}

/** The results change only when an action returns, so most steps reuse a verdict. */
const verdictsByResults = new WeakMap<SparkRecords, PropertyVerdict>()

function checkResults(world: World<SparkNodeState>): PropertyVerdict {
  const { program, results } = sparkDriverOf(world)
  if (results.length === 0) return nothingToCheckVerdict('no action has returned yet')
  return getOrCompute(verdictsByResults, results, () => {
    const isCorrect = results.every((result, i) => isEqualData(result, directResultOf(program, i)))
    return createVerdictFromViolations(isCorrect ? [] : [SPARK_DRIVER_ADDRESS])
  })
}

function checkRecomputation(world: World<SparkNodeState>): PropertyVerdict {
  const driver = sparkDriverOf(world)
  const available = Object.entries(driver.executors).flatMap(([name, { isAlive, incarnation }]) => {
    const executor = sparkExecutorOf(world, name)
    return isAlive && executor.incarnation === incarnation && executor.application === driver.application
      ? executor
      : []
  })
  // An executor may still hold a partition because the driver's message about `unpersist()` has not arrived.
  const isInCache = ({ rdd, partition, isCached }: PartitionToCompute) =>
    isCached &&
    available.some(
      ({ cache, unpersistCounts }) =>
        rddBlockId(rdd, partition) in cache && unpersistCounts?.[rdd] === driver.unpersistCounts?.[rdd],
    )
  const hasShuffleFile = ({ shuffle, partition }: SparkTask) =>
    shuffle !== null && available.some(({ shuffleFiles }) => shuffleFileId(shuffle, partition) in shuffleFiles)
  const offenders = available.flatMap(({ running }) =>
    running && (running.task.computes.some(isInCache) || hasShuffleFile(running.task)) ? running.task.executor : [],
  )
  return createVerdictFromViolations(offenders)
}

export const sparkProperties = createPropertySuite(
  (world: World<SparkNodeState>) => world,
  [
    {
      name: 'ResultsAreCorrect',
      label: 'Failures do not change results',
      violationLabel: 'An action returned a wrong result',
      meaning: 'Every action returns the same value as a run of the program on one machine without failures.',
      kind: 'always',
      check: checkResults,
    },
    {
      name: 'OnlyLostDataIsRecomputed',
      label: 'Stored data is not recomputed',
      violationLabel: 'Stored data was computed again',
      meaning:
        'No task computes a cached partition or a shuffle file that still exists on an executor, unless the driver has marked that executor lost.',
      kind: 'always',
      check: checkRecomputation,
    },
  ],
)
