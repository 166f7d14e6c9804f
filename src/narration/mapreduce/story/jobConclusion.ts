import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import type { Step } from '../../../engine/record/step.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { blocksOfOutputFile, mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import { keyAsText } from '../../../protocols/mapreduce/data/keys.ts'
import { mapReduceProperties } from '../../../protocols/mapreduce/properties.ts'
import { prerecordedJobOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { findCombinerOutputMismatch } from '../../../protocols/mapreduce/user-functions/combinerMismatch.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import {
  chooseMainFaultOfJob,
  explainFaultAbsorbedByJob,
  explainSilenceOfNode,
  findJobEnd,
  findLastStepWithMilestone,
  formatJobDelay,
  isNodeHitByUser,
} from '../../story/jobFaults.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { withLateChange } from '../../story/lateChange.ts'
import { explainWastedAttempts, JOB_MESSAGE_RECOVERIES } from './jobRecovery.ts'
import { describeEffectOfJobSetting, describeJobResult } from './jobResult.ts'
import { explainSpeedChange, explainStragglerOfJob } from './jobStraggler.ts'
import { type FinishedJobRun, formatReducedKey, summarizeJobRun } from './jobSummary.ts'
import { concludeUnfinishedJob } from './unfinishedJob.ts'

/** Why the output is wrong if the user disables or replaces a line of the pseudocode. */
const MUTATION_EFFECTS: Readonly<Record<string, string>> = {
  'schedule.barrier': 'without the barrier, a reducer starts to reduce before it has the output of every map task',
  'map.finish': 'a map task stops at the end of its split, so a line that continues in the next split is cut off',
  'map.combine': 'the combiner averages the values of a key, so the reducers no longer add up the original values',
  'reduce.sort':
    'without sorting, the values of a key from different map tasks are not grouped, so the key is reduced several times',
}

export function concludeJob(run: FinishedJobRun): Conclusion {
  if (!summarizeJobRun(run).isDone)
    return withLateChange(
      run,
      concludeUnfinishedJob(run),
      ({ index }) =>
        hasJobFailedBy(run, index - 1) &&
        hasJobFailedBy(run, run.recording.length) &&
        'a failed job does not restart by itself',
    )
  const flaw = findFlawOfFinishedJob(run)
  if (flaw) return flaw
  const says = explainCorrectJob(run)
  // The key that the sentence explains must not be among the hidden rows.
  const [example] = summarizeJobRun(run).keys
  const followedKey =
    example && sentenceToText(says).includes(formatReducedKey(example)) ? keyAsText(example.key) : undefined
  // The finished columns look the same however long the job took. Only the schedule shows the waiting.
  const [now, before] = [run.scenario.config, run.original?.scenario.config]
  const isAboutBackups = before?.speculative && now.reducers === before.reducers && now.combiner === before.combiner
  const isAboutTime = run.changes.length === 0 ? isAboutBackups && explainStragglerOfJob(run) : isAboutReExecution(run)
  const show = isAboutTime ? { schedule: true } : undefined
  return withLateChange(
    run,
    { kind: 'jobDone', says, show, followedKey },
    (step) => isAfterStoredOutput(run, step) && 'the job had already stored its output in HDFS',
  )
}

/** A recovery can make the output readable again, and no file can be read without the namenode. */
function isAfterStoredOutput(run: FinishedJobRun, { index, node }: Step): boolean {
  if (index <= (findJobEnd(run)?.index ?? index) || run.end.state(node ?? '')?.role !== 'worker') return false
  return findFlawOfFinishedJob({ ...run, end: run.recording.frame(index - 1) }) === undefined
}

const hasJobFailedBy = ({ recording }: FinishedJobRun, step: number): boolean =>
  mapReduceClusterOf(recording.frame(step)).master.job?.phase === 'failed'

/** The schedule of a job with more attempts or workers has no space for labels. */
const MAX_SCHEDULE_SIZE = { tasks: 12, workers: 8 }

/** Whether the user's crashes have made tasks of a small job run again, and nothing else has changed the job. */
function isAboutReExecution(run: FinishedJobRun): boolean {
  const { job, workers, wasted } = summarizeJobRun(run)
  const { scenario, original } = run
  // The author of a program needs to see that its output has survived the crash.
  if (
    prerecordedJobOf(scenario.config) ||
    !areEqualAsJson(scenario.config.job, original?.scenario.config.job ?? 'wordcount')
  )
    return false
  if (!job || job.chain || describeEffectOfJobSetting(run) || findLastStepWithMilestone(run, 'rerunJob')) return false
  if (job.maps.length + job.reduces.length > MAX_SCHEDULE_SIZE.tasks || workers.length > MAX_SCHEDULE_SIZE.workers)
    return false
  return run.changes.every(({ step }) => step.kind === 'crash' && wasted.some(({ worker }) => worker === step.node))
}

function findFlawOfFinishedJob(run: FinishedJobRun): Conclusion | undefined {
  const summary = summarizeJobRun(run)
  const { client, workers, namenode, job } = summary
  for (const reducer of job?.reduces.keys() ?? []) {
    const blocks = blocksOfOutputFile(namenode, reducer)
    const holders = (blocks ?? [])
      .map(({ id }) => workers.filter(({ state }) => state.blocks[id]))
      .find((all) => all.length > 0 && all.every(({ isUp }) => !isUp))
    if (blocks && !holders) continue
    const cause = holders
      ? say`it is stored only on ${nodesInSentence(namesOfItems(holders))}, which crashed`
      : 'it has been deleted from HDFS'
    return {
      kind: 'outputUnavailable',
      says: say`The job has finished, but ${wrongValueInSentence(`output file ${reducer} cannot be read`)}, because ${cause}.`,
    }
  }
  const mismatch = findCombinerOutputMismatch(summary)
  if (mismatch) {
    const [outcome = '', example = ''] = mismatch.change.replace(/\. The result also .*/, '').split(/: (.*)/s)
    const wasWrong = run.original && findCombinerOutputMismatch(summarizeJobRun(run.original))
    const cause = wasWrong
      ? `With your change the job ends ${formatJobDelay(run)}, but reduce still gets partial results instead of the original values`
      : 'Reduce gets partial results instead of the original values, which works for a sum but not for an average'
    return {
      kind: 'outputWrong',
      says: say`${wrongValueInSentence(outcome)}: ${example}. ${cause}.`,
      followedKey: mismatch.wrongPairs[0]?.pair[0],
    }
  }
  const verdict =
    run.end.verdicts[mapReduceProperties.properties.findIndex(({ name }) => name === 'OutputIsDirectCount')]
  if (verdict?.holds === false && verdict.outside === undefined) {
    const { without = [], instead = {} } = run.scenario
    const mutation = [...without, ...Object.keys(instead)].map((line) => MUTATION_EFFECTS[line]).find(Boolean)
    const cause = client.own?.compare
      ? 'keys that compare() treats as equal reach different reducers. The partitioner must send such keys to the same reducer'
      : 'the result of the functions depends on how the pairs are divided among the tasks'
    return {
      kind: 'outputWrong',
      says: say`${wrongValueInSentence('The output differs from a sequential run')}, because ${mutation ?? cause}.`,
    }
  }
  if (client.phase === 'done') return undefined
  const silent = isNodeCrashed(run.end, MAPREDUCE_MASTER) ? MAPREDUCE_MASTER : MAPREDUCE_CLIENT
  return {
    kind: 'clientNotNotified',
    says: say`The job writes the correct output, but ${wrongValueInSentence('the client never learns that it is done')}, because ${explainSilenceOfNode(run, silent)}. The output files are in HDFS all the same.`,
  }
}

function explainCorrectJob(run: FinishedJobRun): Sentence {
  const { changes, original } = run
  const outcome = (article: string) =>
    changedValueInSentence(`${article} job gives the correct output ${formatJobDelay(run)}`)
  const setting = describeEffectOfJobSetting(run)
  if (findLastStepWithMilestone(run, 'rerunJob'))
    return setting && changes.length > 0
      ? say`${setting} The restarted job gives the correct output.`
      : say`${outcome('The')}, because the client submitted it again after the failure. A failed job keeps no map output, so all its tasks had to run from the start.`
  if (setting && changes.length === 0) return setting
  const fault = chooseMainFaultOfJob(run)
  const slowdown = changes.findLast(({ action }) => action.do === 'slow')?.step.node
  // The original run may have a failure of its own, but the user wants to know the effect of their change.
  const known = original && (fault || slowdown) ? summarizeJobRun(original).wasted : []
  const wasted = summarizeJobRun(run).wasted.filter(
    ({ worker, backup, state }) =>
      !(backup && state === 'killed') && (isNodeHitByUser(run, worker) || !known.some((old) => old.worker === worker)),
  )
  if (wasted.length > 0) {
    const [cause, recovery] = explainWastedAttempts(run, wasted)
    return setting
      ? say`${setting} Although ${cause}, the output is correct.`
      : say`Although ${cause}, ${outcome('the')}. ${recovery}.`
  }
  const effect = fault
    ? explainFaultAbsorbedByJob(run, fault, JOB_MESSAGE_RECOVERIES)
    : slowdown && explainSpeedChange(run, slowdown)
  if (setting) return say`${setting} ${effect || 'The output is still correct.'}`
  return effect ? say`${outcome('The')}. ${effect}` : (explainStragglerOfJob(run)?.conclusion ?? describeJobResult(run))
}
