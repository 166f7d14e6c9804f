import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { distinctItems, namesOfItems } from '../../../engine/text/collections.ts'
import { formatWithSeparators } from '../../../engine/text/plural.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { formatJobEnd, suggestRemedyForJob } from '../../story/jobFaults.ts'
import type { LabStory, RunMeasure, SuggestedChange } from '../../story/labStory.ts'
import { countLocalReads } from '../placement/taskPlacements.ts'
import { findStuckMapReduceWork } from '../stuckWork.ts'
import { concludeJob } from './jobConclusion.ts'
import { chooseKeyStepsOfJob } from './jobKeySteps.ts'
import { classifyJobRun, describeOutcomeOfJob, findWeakestOutputBlock, isBlockFailure } from './jobOutcome.ts'
import { type FinishedJobRun, summarizeJobRun } from './jobSummary.ts'

const STATUS_BY_CONCLUSION: Readonly<Record<string, string>> = {
  jobDone: 'Correct',
  clientNotNotified: 'Correct',
  outputWrong: 'Wrong',
  outputUnavailable: 'Unavailable',
}

function measureJob(run: FinishedJobRun): RunMeasure[] {
  const { isDone, wasted, counters, job } = summarizeJobRun(run)
  const output = STATUS_BY_CONCLUSION[classifyJobRun(run)] ?? 'Incomplete'
  const reads = job && countLocalReads(job)
  const counter = (label: string, name: string) => ({ label, value: formatWithSeparators(counters[name] ?? 0) })
  return [
    { label: 'Output', value: output, isBad: output !== 'Correct' },
    {
      label: 'Wasted task attempts',
      value: String(wasted.length),
      // A live worker is drawn with its current task, which need not be the wasted one.
      evidence: distinctItems(wasted.map(({ worker }) => worker)).filter(
        (worker) => isDone || isNodeCrashed(run.end, worker),
      ),
    },
    ...(isDone
      ? [
          counter('Pairs shuffled', 'REDUCE_INPUT_RECORDS'),
          counter('Bytes shuffled', 'SHUFFLED_BYTES'),
          { label: 'Finished after', value: formatJobEnd(run) },
          { label: 'Local reads', value: `${reads?.local} of ${reads?.placed}` },
        ]
      : []),
  ]
}

/** Offers a second replica to a job that lost its only one, and a crash to a job whose replicas the user has reduced. */
function suggestOtherReplication(run: FinishedJobRun): SuggestedChange<MapReduceConfig> | undefined {
  const { client, job, workers } = summarizeJobRun(run)
  const { replication } = run.scenario.config
  const [status, failure] = [classifyJobRun(run), client.why ?? job?.why]
  const holders = namesOfItems(findWeakestOutputBlock(run)?.live ?? [])
  if (status === 'jobDone' && holders.length > 0 && replication < (run.original?.scenario.config.replication ?? 0))
    return {
      question: 'Does the output survive with fewer replicas?',
      label: `Crash ${formatTruncatedList(holders)}`,
      actions: holders.map((node) => ({ do: 'crash', node })),
    }
  const isInputLost = failure && isBlockFailure(rootCauseOfFailure(failure))
  const down = run.end.addresses.filter((node) => isNodeCrashed(run.end, node))
  return isInputLost && replication === 1 && down.length === 1 && workers.length > 1
    ? {
        question: 'Does the job survive the same crash if each block has two replicas?',
        label: 'Use 2 replicas',
        config: { replication: 2 },
      }
    : undefined
}

/** The story of a run that has a MapReduce job. */
export const mapReduceJobStory: LabStory<FinishedJobRun> = {
  keySteps: chooseKeyStepsOfJob,
  conclude: concludeJob,
  outcome: describeOutcomeOfJob,
  measure: measureJob,
  suggest(run) {
    const { client, isDone, counters } = summarizeJobRun(run)
    const { combiner } = run.scenario.config
    const remedy = suggestOtherReplication(run) ?? suggestRemedyForJob(findStuckMapReduceWork(run.end, run.scenario))
    if (remedy) return remedy
    if (client.phase === 'idle')
      return { question: 'How does the job divide its work?', label: 'Run the job', actions: [{ do: 'submit' }] }
    if (!isDone || client.recordedOutput) return undefined
    if (counters.COMBINE_INPUT_RECORDS === counters.COMBINE_OUTPUT_RECORDS) return undefined
    // If the user has just switched the combiner, switching it back would show nothing new.
    return combiner && run.original?.scenario.config.combiner !== false
      ? {
          question: 'What do the reducers receive without the combiner?',
          label: 'Turn off the combiner',
          config: { combiner: false },
        }
      : undefined
  },
}
