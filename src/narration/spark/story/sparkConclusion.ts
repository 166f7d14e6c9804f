import { isNodeUp } from '../../../engine/kernel/world.ts'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import type { KeyStepSubjects } from '../../../engine/scenario/scenario.ts'
import { distinctItems, maxOverItems } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import type { SparkAction, SparkConfig } from '../../../protocols/spark/config.ts'
import type { SparkFact } from '../../../protocols/spark/facts.ts'
import { isInternalAction, returnsRecords } from '../../../protocols/spark/program/actions.ts'
import type { Rdd } from '../../../protocols/spark/program/types.ts'
import { formatSparkProgramFailure } from '../../../protocols/spark/programFailure.ts'
import { isWaitingForExecutors } from '../../../protocols/spark/progress.ts'
import {
  findCachedInputOfTask,
  returnedSparkResults,
  type SparkNodeState,
  sparkDriverOf,
} from '../../../protocols/spark/state.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listAffectedSteps, listCauses } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, nodeInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import {
  altersOutcomePart,
  claimDefinitionOfJob,
  claimFaultsOfJob,
  describeCostOfFault,
  describeHarmlessFault,
  explainSilenceOfNode,
  explainWaitOfJob,
  findFaultSurvivedByJob,
  formatJobDelay,
  formatJobEnd,
  type JobMechanism,
} from '../../story/jobFaults.ts'
import type { Conclusion, FinishedRun } from '../../story/labStory.ts'
import { formatCacheAndShuffleFileCounts, formatRddName, formatRddPartition } from '../phrases.ts'

export type FinishedSparkRun = FinishedRun<SparkNodeState, SparkConfig, SparkFact, SparkAction>

interface AboutPartition {
  readonly partition?: { readonly rdd: number }
}

const MAX_VALUE_CHARACTERS = 30
const PROGRAM_DEFINITION = ['submit', 'config.program', 'config.files', 'config.recording']
/** How Spark recovers from a lost message, by the kinds of message. */
export const SPARK_RECOVERIES = {
  taskFinished: 'the driver asks again for a result that is late',
  launchTask: 'the driver sends a task again if its result is late, and the executor runs it only once',
  'fetchBlocks|blocks': 'an executor repeats its fetch request after a timeout',
}

/** Lists the tasks of the latest submission, and the work that they repeated. */
export function summarizeSparkTasks({ end }: FinishedSparkRun) {
  const launched = Object.values(sparkDriverOf(end).tasks)
  const done = launched.flatMap(({ task, status }) => (status === 'done' ? task : []))
  const computed = done.flatMap(({ computes, executor }) => computes.map((item) => ({ ...item, executor })))
  const files = done.flatMap(({ shuffle, partition }) => (shuffle === null ? [] : `${shuffle} ${partition}`))
  return {
    launched,
    done,
    restored: computed.filter(({ recomputed, isCached }) => recomputed === 'lost' && isCached),
    uncached: computed.filter(({ recomputed }) => recomputed === 'notCached'),
    rewrittenFiles: files.length - new Set(files).size,
  }
}

/** The figure keeps the RDD of a key step in view. It finds the RDD by its name, as it does for a written key step. */
export function subjectsOfRdd({ end }: FinishedSparkRun, partition: { rdd: number } | undefined): KeyStepSubjects {
  const name = partition && sparkDriverOf(end).rdds[partition.rdd]?.name
  return name ? { parts: [name] } : {}
}

export function concludeSparkRun(run: FinishedSparkRun): Conclusion {
  const { claims = [], ...conclusion } = describeEndOfProgram(run)
  return { ...conclusion, claims: [...claims, ...claimDefinitionOfJob(run, PROGRAM_DEFINITION)] }
}

function describeEndOfProgram(run: FinishedSparkRun): Conclusion {
  const { status, failure, results, executors } = sparkDriverOf(run.end)
  if (failure) {
    const cause =
      failure.kind === 'driverCrashed'
        ? 'Only the driver knows the lineage and schedules the tasks, so the program must start again from the beginning'
        : 'Each attempt lost its executor or could not fetch its input'
    return {
      kind: 'programFailed',
      says: say`${wrongValueInSentence('The program fails')}, because ${formatSparkProgramFailure(failure)}. ${cause}.`,
      claims: claimFaultsOfJob(
        run,
        failure.kind === 'driverCrashed' ? explainSilenceOfNode(run, 'driver', []).faults : [],
      ),
    }
  }
  if (isWaitingForExecutors(run.end)) {
    const names = Object.keys(executors)
    const live = names.find((name) => isNodeUp(run.end, name))
    const silence = live ? explainSilenceOfNode(run, live, ['driver']) : undefined
    const crashes = live ? [] : names.flatMap((name) => explainSilenceOfNode(run, name, []).faults)
    return {
      kind: 'noExecutors',
      says: say`${wrongValueInSentence('The job cannot continue')}, because ${silence ? say`${silence.says}, and the driver has no other executor left` : say`every executor (${nodesInSentence(names)}) has crashed`}. The lineage is safe, so the job can resume when an executor returns.`,
      claims: claimFaultsOfJob(run, silence?.faults ?? crashes),
    }
  }
  if (status === 'idle')
    return { kind: 'notStarted', says: ['No task has run, because the driver has not started the program.'] }
  if (status === 'running')
    return { kind: 'running', says: ['The program has no result yet, because the run ends before its tasks are done.'] }
  if (results.length === 0)
    return {
      kind: 'noAction',
      says: say`${changedValueInSentence('No task runs')}, because the program calls no action. Transformations are lazy: they only add RDDs to the lineage.`,
    }
  return { kind: 'programDone', ...explainFinishedProgram(run) }
}

/** Returns a clause without its article, such as "action count() returns 3". */
export function describeSparkResult({ end }: FinishedSparkRun): string {
  const driver = sparkDriverOf(end)
  const [value, action] = [driver.results.at(-1), driver.jobs.at(-1)?.action]
  if (!action || action.returnsNothing || isInternalAction(action)) return 'program finishes'
  const isList = Array.isArray(value) && returnsRecords(action)
  const shown = isList ? formatCount(value.length, 'record') : (JSON.stringify(value) ?? '')
  const subject = returnedSparkResults(driver).length === 1 ? `action ${action.operation}()` : 'last action'
  return `${subject} returns ${shown.length > MAX_VALUE_CHARACTERS ? 'its result' : shown}`
}

function explainFinishedProgram(run: FinishedSparkRun): Omit<Conclusion, 'kind'> {
  const driver = sparkDriverOf(run.end)
  const same = `program returns the same ${returnedSparkResults(driver).length === 1 ? 'result' : 'results'}`
  const isSame = (other: FinishedSparkRun) => areEqualAsJson(sparkDriverOf(other.end).results, driver.results)
  const compareWith = (other: FinishedSparkRun | undefined) =>
    changedValueInSentence(
      `The ${other && isSame(other) ? `${same} ${formatJobDelay(run, other)}` : describeSparkResult(run)}`,
    )
  const findSetting = (path: string) =>
    run.experiments.find((one) => one.change.settings?.includes(path) && !altersOutcomePart(one, 'status'))
  if (driver.application > 1)
    return {
      says: say`${compareWith(undefined)} after ${formatJobEnd(run)}, because it was run again. A new application cannot use the earlier cache or shuffle files, so it computed everything from the input.`,
    }
  const [resized, edited] = [findSetting('config.executors'), findSetting('config.program')]
  const fault = findFaultSurvivedByJob(run)
  const recovery = fault && explainRecovery(run, fault)
  const mechanism = fault && (recovery ?? explainWaitOfJob(run, fault, SPARK_RECOVERIES))
  const outcome = run.original && isSame(run.original) ? same : describeSparkResult(run)
  const isCausedByUser = listCauses(run)[0]?.change.isByUser
  const harmless = isCausedByUser ? undefined : describeHarmlessFault(run, outcome)
  if (harmless) return harmless
  if (mechanism && (fault.change.isByUser || !(resized || edited)))
    return { ...describeCostOfFault(run, fault, outcome, mechanism), subjects: subjectsOfRdd(run, recovery?.partition) }
  if (resized && !edited) {
    const count = Object.keys(driver.executors).length
    const mostTasks = maxOverItems(driver.stages, ({ partitions }) => partitions.length)
    const limit =
      count > mostTasks
        ? `so no stage of this program can keep more than ${formatCount(mostTasks, 'executor')} busy`
        : 'and each executor runs one task at a time, so the executors limit how many tasks run in parallel'
    return {
      says: say`${compareWith(resized.repeated)} with ${formatCount(count, 'executor')}. A stage has one task per partition, ${limit}.`,
      claims: [claimOf(resized)],
    }
  }
  if (run.changes.some(({ action }) => action.do !== 'submit') && !edited)
    return { says: say`${compareWith(undefined)} after ${formatJobEnd(run)}.` }
  const { says, partition } = explainDataFlow(run)
  return { says: say`${compareWith(edited?.repeated)}. ${says}.`, subjects: subjectsOfRdd(run, partition) }
}

/** Says which work the program repeated, because a fault made the driver mark an executor lost. */
function explainRecovery(
  run: FinishedSparkRun,
  experiment: FinishedSparkRun['experiments'][number],
): (JobMechanism & AboutPartition) | undefined {
  const losses = listAffectedSteps(run, experiment).filter(({ milestone }) => milestone?.kind === 'executorLost')
  const [step] = losses
  if (step === undefined) return undefined
  const names = nodesInSentence(distinctItems(losses.map(({ milestone }) => String(milestone?.args[0]))))
  const [now, without] = [summarizeSparkTasks(run), summarizeSparkTasks(experiment.repeated)]
  const restored = now.restored.filter(
    ({ rdd, partition }) => !without.restored.some((old) => old.rdd === rdd && old.partition === partition),
  )
  const files = Math.max(0, now.rewrittenFiles - without.rewrittenFiles)
  const interrupted = now.launched.length - now.done.length - (without.launched.length - without.done.length)
  const { rdds, executors } = sparkDriverOf(run.end)
  const because = (says: Sentence, partition?: { rdd: number }) => ({ says, step, partition })
  const [first] = restored
  if (first && restored.length + files === 1)
    return because(
      say`Spark lost the cached ${formatRddPartition(rdds[first.rdd] as Rdd, first.partition)}, so ${nodeInSentence(first.executor)} followed the lineage and recomputed ${without.restored.length === 0 ? 'only ' : ''}that partition`,
      first,
    )
  const data = formatCacheAndShuffleFileCounts(restored.length, files)
  if (data !== '')
    return because(say`The driver marked ${names} lost, so Spark followed the lineage to recompute ${data}`)
  if (interrupted <= 0) return undefined
  const all = Object.values(executors)
  const live = all.filter(({ isAlive }) => isAlive).length
  const laterTasks = now.launched.length - Object.keys(sparkDriverOf(run.recording.frame(step.index - 1)).tasks).length
  const isSlower = live > 0 && live < all.length && laterTasks > interrupted + live
  return because(
    say`The driver marked ${names} lost and ran ${formatCount(interrupted, 'interrupted task')} again${isSlower ? `, and only ${live} of ${all.length} executors ${live === 1 ? 'was' : 'were'} left for the remaining tasks` : ''}`,
  )
}

/** Names the feature of the program that decides how much work its tasks do. */
function explainDataFlow(run: FinishedSparkRun): { says: string } & AboutPartition {
  const { rdds, stages } = sparkDriverOf(run.end)
  const { done, uncached } = summarizeSparkTasks(run)
  const nameOf = ({ rdd }: { rdd: number }) => formatRddName(rdds[rdd] as Rdd)
  const repeated = uncached.at(-1)
  if (repeated) {
    const times = uncached.filter(({ rdd }) => rdd === repeated.rdd).length
    const isSortInput = rdds.some(
      ({ operation, dependencies }) => operation.startsWith('sortBy') && dependencies[0]?.parent === repeated.rdd,
    )
    if (isSortInput)
      return {
        says: 'Spark computed the input of the sort more than once, because a sort first samples its keys and nothing was cached',
      }
    const isReadAgain = uncached.some(({ rdd }) => rdds[rdd]?.splits !== undefined)
    return {
      partition: repeated,
      says: `Spark ${isReadAgain ? 'read the file again and ' : ''}ran ${formatCount(times, 'task')} that recomputed ${nameOf(repeated)}, because it keeps no RDD in memory without cache()`,
    }
  }
  const reads = done.flatMap((task) => findCachedInputOfTask(task) ?? [])
  if (reads[0])
    return {
      partition: reads[0],
      says: `Spark computed ${nameOf(reads[0])} only once, because cache() kept it in memory for later tasks`,
    }
  const shuffles = new Set(stages.flatMap(({ shuffle }) => shuffle ?? [])).size
  return {
    says:
      shuffles === 0
        ? 'Spark needed no shuffle, because all dependencies are narrow: each task computes its partition on its own'
        : `Spark needed ${formatCount(shuffles, 'shuffle')}, because a wide dependency must bring together records from several partitions, which ends a stage`,
  }
}
