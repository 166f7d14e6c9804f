import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { Sentence } from '../../../engine/record/stepNote.ts'
import { namesOfItems } from '../../../engine/text/collections.ts'
import { isJobRunning } from '../../../protocols/mapreduce/cluster.ts'
import { MAPREDUCE_CLIENT, MAPREDUCE_MASTER, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { formatJobFailure, type JobFailure, rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { nodesInSentence } from '../../nodesInSentence.ts'
import { say, wrongValueInSentence } from '../../sentence.ts'
import { explainSilenceOfNode, findLastStepWithMilestone, formatJobSeconds } from '../../story/jobFaults.ts'
import type { Conclusion } from '../../story/labStory.ts'
import { findStuckMapReduceWork } from '../stuckWork.ts'
import { type FinishedJobRun, summarizeJobRun } from './jobSummary.ts'

const ROLES: Readonly<Record<Address, string>> = {
  [NAMENODE]: 'Only the namenode can locate and place blocks, so HDFS cannot read or write a file without it.',
  [MAPREDUCE_MASTER]: 'Only the master assigns tasks and tracks their progress, and no other node can take over.',
  [MAPREDUCE_CLIENT]: 'The client writes the input to HDFS and submits each job, so the work cannot start without it.',
}

/** Explains a job that has failed, is blocked or has not started. */
export function concludeUnfinishedJob(run: FinishedJobRun): Conclusion {
  const { client, master, job, wasted } = summarizeJobRun(run)
  const failure = client.why ?? job?.why
  if (failure)
    return {
      kind: 'jobFailed',
      says: say`${wrongValueInSentence('The job fails')}, because ${explainFailure(run, failure)}`,
    }
  const blocked = (cause: Sentence): Conclusion => ({
    kind: 'jobBlocked',
    says: say`${wrongValueInSentence('The job cannot finish')}, because ${cause}`,
  })
  const isRunning = isJobRunning({ master })
  const needed = isRunning ? MAPREDUCE_MASTER : MAPREDUCE_CLIENT
  if (isNodeCrashed(run.end, needed)) return blocked(say`${explainSilenceOfNode(run, needed)}. ${ROLES[needed] ?? ''}`)
  const lost = wasted.find(({ state, attempt, task }) => state === 'lost' && attempt >= task.earlier)
  if (lost && run.scenario.without?.includes('tick.rerun'))
    return blocked(
      say`${explainSilenceOfNode(run, lost.worker)} and re-execution is turned off. No other worker takes over ${formatMapReduceTask(lost.task.id)}.`,
    )
  if (client.phase === 'waiting' && !isRunning)
    return blocked(
      say`${explainSilenceOfNode(run, MAPREDUCE_MASTER)}. The client never learns that it can submit the next job.`,
    )
  const [stuck] = findStuckMapReduceWork(run.end, run.scenario)
  if (client.phase === 'idle')
    return {
      kind: 'jobNotStarted',
      says: say`${stuck?.says ?? 'No task has run, because the client has not submitted the job yet'}.`,
    }
  return {
    kind: 'jobRunning',
    says: say`The job has no result yet, because the run ends after ${formatJobSeconds(run.end.now_us)}, before its tasks are done.`,
  }
}

/** Returns the rest of a conclusion after "because". */
function explainFailure(run: FinishedJobRun, failure: JobFailure): Sentence {
  const { workers, namenode, wasted, job } = summarizeJobRun(run)
  const step = findLastStepWithMilestone(run, 'jobFailed')?.index ?? run.recording.length
  const silenceOf = (node: Address) => explainSilenceOfNode(run, node, step)
  const frame = run.recording.frame(step)
  const cause = rootCauseOfFailure(failure)
  const taskFailure = failure.kind === 'inChain' ? failure.cause : failure
  const task = taskFailure.kind === 'taskFailed' ? taskFailure : undefined
  const abort = task ? `master gives up after ${formatMapReduceTask(task.task)} has failed ${task.times} times` : ''
  const names = namesOfItems(workers)
  const isDown = (name: string) => isNodeCrashed(frame, name)
  switch (cause.kind) {
    case 'crashed':
      return cause.node === MAPREDUCE_MASTER
        ? say`${silenceOf(cause.node)}. A recovered master aborts its job instead of resuming it, so the client must submit the job again.`
        : say`${silenceOf(cause.node)} while it wrote the input. A job cannot start on an incomplete input.`
    case 'noAnswer':
      return say`${silenceOf(cause.node)}. ${ROLES[cause.node] ?? 'Every retry timed out.'}`
    case 'noWorkers':
    case 'noDatanode':
      return say`${names.every(isDown) ? 'every worker has crashed' : frame.networkPartition ? 'a network partition leaves no worker within reach' : formatJobFailure(cause)}. ${cause.kind === 'noWorkers' ? 'The master has marked all workers dead, so it cannot assign any task' : 'HDFS needs at least one datanode to store a block'}.`
    case 'blockUnavailable':
    case 'blockUnreadable': {
      const blocks = namenode.files[cause.file] ?? []
      const holders = workers.flatMap(({ name, state }) => (state.blocks[blocks[cause.index]?.id ?? ''] ? name : []))
      const [first] = holders
      if (first === undefined) break
      // The figure names the input by its split.
      const splits = (job?.maps ?? []).flatMap(({ split }, i) => (split.file === cause.file ? i : []))
      const data =
        blocks.length > 1
          ? `a block of ${cause.file}`
          : `${cause.file}${splits.length === 1 && cause.file !== `split${splits[0]}` ? ` (split ${splits[0]})` : ''}`
      const where =
        holders.length === 1
          ? say`the only replica of ${data} is on ${nodesInSentence(holders)}`
          : say`all replicas of ${data} are on ${nodesInSentence(holders)}`
      const fault = holders.every(isDown)
        ? 'which crashed'
        : say`and ${silenceOf(holders.find((name) => !isDown(name)) ?? first)}`
      return say`${where}, ${fault}. No worker can read that input, so the ${abort}.`
    }
    case 'outputUnavailable':
      return say`${silenceOf(wasted.findLast(({ why }) => why?.kind === cause.kind)?.worker ?? '')}, so the reducers cannot fetch their input. The ${abort}.`
  }
  return say`${formatJobFailure(cause)}.${abort && ` The ${abort}.`}`
}
