import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { areEqualAsJson } from '../../../engine/record/difference.ts'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { keyAsText } from '../../../protocols/mapreduce/data/keys.ts'
import { prerecordedJobOf } from '../../../protocols/mapreduce/recorded/schema.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { findCombinerOutputMismatch } from '../../../protocols/mapreduce/user-functions/combinerMismatch.ts'
import { claimOf } from '../../causes/causeSentences.ts'
import { listCauses } from '../../causes/experimentEvidence.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { changedValueInSentence, say, wrongValueInSentence } from '../../sentence.ts'
import {
  altersOutcomePart,
  claimDefinitionOfJob,
  claimFaultsOfJob,
  describeCostOfFault,
  describeHarmlessFault,
  explainSilenceOfNode,
  findFaultSurvivedByJob,
  findLastStepWithMilestone,
  formatJobEnd,
} from '../../story/jobFaults.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { classifyJobRun, findWeakestOutputBlock } from './jobOutcome.ts'
import { explainEffectOfJobFault } from './jobRecovery.ts'
import { compareLocalReads, describeEffectOfJobSetting, describeJobResult } from './jobResult.ts'
import { explainStragglerOfJob } from './jobStraggler.ts'
import { type FinishedJobRun, formatReducedKey, partsOfReducer, summarizeJobRun } from './jobSummary.ts'
import { concludeUnfinishedJob } from './unfinishedJob.ts'

type JobExplanation = Omit<Conclusion, 'kind'>

const JOB_DEFINITION = ['submit', 'resubmit', 'config.input', 'config.job', 'config.words']

/** Why the output is wrong if the user disables or replaces a line of the pseudocode. */
const MUTATION_EFFECTS: Readonly<Record<string, string>> = {
  'schedule.barrier': 'without the barrier, a reducer starts to reduce before it has the output of every map task',
  'map.finish': 'a map task stops at the end of its split, so a line that continues in the next split is cut off',
  'map.combine': 'the combiner averages the values of a key, so the reducers no longer add up the original values',
  'reduce.sort':
    'without sorting, the values of a key from different map tasks are not grouped, so the key is reduced several times',
}

export function concludeJob(run: FinishedJobRun): Conclusion {
  const kind = classifyJobRun(run)
  const { isDone, keys } = summarizeJobRun(run)
  const conclusion = isDone ? { kind, ...(EXPLANATIONS[kind] ?? explainCorrectJob)(run) } : concludeUnfinishedJob(run)
  // The key that the sentence explains must not be among the hidden rows.
  const [example] = keys
  const isQuoted = example && sentenceToText(conclusion.says).includes(formatReducedKey(example))
  return {
    ...(isQuoted && { subjects: { keys: [keyAsText(example.key)], parts: partsOfReducer(example.reducer.task) } }),
    ...conclusion,
    claims: [...(conclusion.claims ?? []), ...claimDefinitionOfJob(run, JOB_DEFINITION)],
    show:
      kind !== 'jobDone'
        ? undefined
        : isAboutTime(run)
          ? { schedule: true }
          : isAboutLocality(run)
            ? { workers: true }
            : undefined,
  }
}

/** Whether more slots or replicas, and no action of the user, have changed where the map tasks read. */
function isAboutLocality(run: FinishedJobRun): boolean {
  const [now, before] = [run.scenario.config, run.originalScenario?.config]
  const isEdited = before !== undefined && (now.slots !== before.slots || now.replication > before.replication)
  return (
    isEdited &&
    run.changes.length === 0 &&
    run.original !== undefined &&
    compareLocalReads(run, run.original) !== undefined
  )
}

/** The schedule of a job with more attempts or workers has no space for labels. */
const MAX_SCHEDULE_SIZE = { tasks: 12, workers: 8 }

/**
 * Whether the user has only turned off the backup tasks, or made tasks of a small job run again with crashes. The
 * finished columns look the same however long the job took, so only the schedule shows the waiting.
 */
function isAboutTime(run: FinishedJobRun): boolean {
  const { job, workers, wasted } = summarizeJobRun(run)
  const [now, before] = [run.scenario.config, run.originalScenario?.config]
  if (before && now.combiner !== before.combiner) return false
  if (run.changes.length === 0)
    return Boolean(before?.speculative && now.reducers === before.reducers && explainStragglerOfJob(run))
  // The author of a program needs to see that its output has survived the crash.
  if (prerecordedJobOf(now) || !areEqualAsJson(now.job, before?.job ?? 'wordcount')) return false
  if (!job || job.chain || findLastStepWithMilestone(run, 'rerunJob')) return false
  if (job.maps.length + job.reduces.length > MAX_SCHEDULE_SIZE.tasks || workers.length > MAX_SCHEDULE_SIZE.workers)
    return false
  return run.changes.every(({ step }) => step.kind === 'crash' && wasted.some(({ worker }) => worker === step.node))
}

const EXPLANATIONS: Readonly<Record<string, (run: FinishedJobRun) => JobExplanation>> = {
  outputUnavailable(run) {
    const { file = 0, holders = [], live } = findWeakestOutputBlock(run) ?? {}
    const isFileLost = live?.length === 0
    const down = isFileLost ? namesOfItems(holders) : [NAMENODE]
    const cause = !isFileLost
      ? 'the namenode crashed, and only the namenode can locate blocks'
      : down.length > 0
        ? say`it is stored only on ${nodesInSentence(down)}, which crashed`
        : 'it has been deleted from HDFS'
    return {
      says: say`The job has finished, but ${wrongValueInSentence(`${isFileLost ? `output file ${file}` : 'its output'} cannot be read`)}, because ${cause}.`,
      claims: claimFaultsOfJob(
        run,
        down.flatMap((node) => explainSilenceOfNode(run, node, []).faults),
      ),
    }
  },
  outputWrong(run) {
    const summary = summarizeJobRun(run)
    const mismatch = findCombinerOutputMismatch(summary)
    if (mismatch) {
      const [outcome = '', example = ''] = mismatch.change.replace(/\. The result also .*/, '').split(/: (.*)/s)
      return {
        says: say`${wrongValueInSentence(outcome)}: ${example}. Reduce gets partial results instead of the original values, which works for a sum but not for an average.`,
        subjects: { keys: mismatch.wrongPairs.slice(0, 1).map(({ pair }) => pair[0]) },
        claims: claimDefinitionOfJob(run, ['config.combiner']),
      }
    }
    const { without = [], instead = {} } = run.scenario
    const mutation = [...without, ...Object.keys(instead)].map((line) => MUTATION_EFFECTS[line]).find(Boolean)
    const cause = summary.client.own?.compare
      ? 'keys that compare() treats as equal reach different reducers. The partitioner must send such keys to the same reducer'
      : 'the result of the functions depends on how the pairs are divided among the tasks'
    return {
      says: say`${wrongValueInSentence('The output differs from a sequential run')}, because ${mutation ?? cause}.`,
      claims: claimDefinitionOfJob(run, mutation ? ['without', 'instead'] : []),
    }
  },
  clientNotNotified(run) {
    const { says, faults } = isNodeCrashed(run.end, MAPREDUCE_CLIENT)
      ? explainSilenceOfNode(run, MAPREDUCE_CLIENT, [])
      : explainSilenceOfNode(run, MAPREDUCE_MASTER, [MAPREDUCE_CLIENT])
    return {
      says: say`The job writes the correct output, but ${wrongValueInSentence('the client never learns that it is done')}, because ${says}. The output files are in HDFS all the same.`,
      claims: claimFaultsOfJob(run, faults),
    }
  },
}

function explainCorrectJob(run: FinishedJobRun): JobExplanation {
  const outcome = changedValueInSentence(`The job gives the correct output after ${formatJobEnd(run)}`)
  if (findLastStepWithMilestone(run, 'rerunJob'))
    return {
      says: say`${outcome}, because the client submitted it again after the failure. A failed job keeps no map output, so all its tasks had to run from the start.`,
    }
  const fault = findFaultSurvivedByJob(run)
  const mechanism = fault && explainEffectOfJobFault(run, fault)
  const cost = mechanism && describeCostOfFault(run, fault, 'job gives the correct output', mechanism)
  const isRedefined = claimDefinitionOfJob(run, JOB_DEFINITION).length > 0
  const [setting] = run.experiments.flatMap((experiment) => {
    const isComparable = experiment.change.settings && !isRedefined && !altersOutcomePart(experiment, 'status')
    const says = isComparable && describeEffectOfJobSetting(run, experiment.repeated)
    return says ? { says, claims: [claimOf(experiment)] } : []
  })
  const isUndisturbed = run.changes.length === 0 ? summarizeJobRun(run).wasted.length === 0 : isRedefined && !fault
  const straggler = isUndisturbed ? explainStragglerOfJob(run)?.conclusion : undefined
  const locality =
    run.original && isAboutLocality(run)
      ? say`${outcome}, and ${compareLocalReads(run, run.original) ?? ''}.`
      : undefined
  const result = straggler ?? locality ?? (isUndisturbed ? describeJobResult(run) : say`${outcome}.`)
  const harmless = listCauses(run)[0]?.change.isByUser
    ? undefined
    : describeHarmlessFault(run, 'job gives the correct output')
  return (fault?.change.isByUser && cost) || (setting ?? harmless ?? (straggler ? undefined : cost) ?? { says: result })
}
