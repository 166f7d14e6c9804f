import { isNodeCrashed, isNodeUp } from '../../../engine/kernel/world.ts'
import type { BlockedWorkExplanation } from '../../../engine/run/protocol.ts'
import { canReachMaster, mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import type { MapReduceTimer } from '../../../protocols/mapreduce/messages.ts'
import { MAPREDUCE_MASTER } from '../../../protocols/mapreduce/state.ts'
import { rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { formatTruncatedList } from '../../../protocols/mapreduce/text/phrases.ts'
import { suggestRemedyForJob } from '../../story/jobFaults.ts'
import type { LabStory, SuggestedChange } from '../../story/labStory.ts'
import { findStuckMapReduceWork } from '../stuckWork.ts'
import { isBlockFailure } from './jobFailure.ts'
import { chooseKeyStepsOfJob } from './jobKeySteps.ts'
import { measureOutcomeOfJob } from './jobOutcome.ts'
import { findWeakestOutputBlock } from './jobOutputAccess.ts'
import { type FinishedJobRun, summarizeJobRun } from './jobSummary.ts'

/** Offers a second replica to a job that lost its only one, and a crash to a job whose replicas the user has reduced. */
function suggestOtherReplication(run: FinishedJobRun): SuggestedChange<MapReduceConfig> | undefined {
  const { client, job, workers, isDone } = summarizeJobRun(run)
  const { replication } = run.scenario.config
  const failure = client.why ?? job?.why
  const holders = findWeakestOutputBlock(run)?.live ?? []
  if (isDone && holders.length > 0 && replication < (run.originalScenario?.config.replication ?? 0))
    return {
      question: 'Does the output survive with fewer replicas?',
      label: `Crash ${formatTruncatedList(holders)}`,
      measure: 'outputReadable',
      actions: holders.map((node) => ({ do: 'crash', node })),
    }
  const isInputLost = failure && isBlockFailure(rootCauseOfFailure(failure))
  const down = run.end.addresses.filter((node) => isNodeCrashed(run.end, node))
  return isInputLost && replication === 1 && down.length === 1 && workers.length > 1
    ? {
        question: 'Does the job survive the same crash if each block has two replicas?',
        label: 'Use 2 replicas',
        measure: 'job',
        config: { replication: 2 },
      }
    : undefined
}

function suggestAccessToOutput(
  run: FinishedJobRun,
  [stuck]: readonly BlockedWorkExplanation[],
): SuggestedChange<never> | undefined {
  if (stuck?.remedy === undefined) return undefined
  return summarizeJobRun(run).client.phase === 'done'
    ? { question: 'Can the output be read afterward?', measure: 'outputReadable', ...stuck.remedy }
    : { question: 'Does the client learn that the job has finished?', measure: 'clientNotified', ...stuck.remedy }
}

/** After a partition has healed, a worker that is marked dead registers again when its own timeout ends. */
function findSecondsUntilRegistration({ end, changes }: FinishedJobRun): number | undefined {
  if (changes.length === 0 || end.last?.kind === 'advance' || !isNodeUp(end, MAPREDUCE_MASTER)) return undefined
  const { master } = mapReduceClusterOf(end)
  const dueTimes_us = end.timers.flatMap(({ node, timer, dueAt_us }) => {
    const isMissed = master.workers[node]?.alive !== true && canReachMaster(end, String(node))
    return (timer as MapReduceTimer).kind === 'silence' && isMissed ? dueAt_us : []
  })
  return dueTimes_us.length > 0 ? Math.floor((Math.max(...dueTimes_us) - end.now_us) / 1e6) + 1 : undefined
}

/** The story of a run that has a MapReduce job. */
export const mapReduceJobStory: LabStory<FinishedJobRun> = {
  keySteps: chooseKeyStepsOfJob,
  outcome: measureOutcomeOfJob,
  secondsUntilConsequence: findSecondsUntilRegistration,
  suggest(run) {
    const { client, isDone, counters } = summarizeJobRun(run)
    const { combiner } = run.scenario.config
    const stuck = findStuckMapReduceWork(run.end, run.scenario)
    const remedy =
      suggestOtherReplication(run) ?? (isDone ? suggestAccessToOutput(run, stuck) : suggestRemedyForJob(stuck, 'job'))
    if (remedy) return remedy
    if (client.phase === 'idle')
      return {
        question: 'Which output does the job compute?',
        label: 'Run the job',
        measure: 'job',
        actions: [{ do: 'submit' }],
      }
    if (!isDone || client.recordedOutput) return undefined
    if (counters.COMBINE_INPUT_RECORDS === counters.COMBINE_OUTPUT_RECORDS) return undefined
    // If the user has just switched the combiner, switching it back would show nothing new.
    return combiner && run.originalScenario?.config.combiner !== false
      ? {
          question: 'What do the reducers receive without the combiner?',
          label: 'Turn off the combiner',
          measure: 'pairsShuffled',
          config: { combiner: false },
        }
      : undefined
  },
}
