import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import { formatCountWithSeparators as count } from '../../../engine/text/plural.ts'
import { blocksOfOutputFile } from '../../../protocols/mapreduce/cluster.ts'
import { mapReduceProperties } from '../../../protocols/mapreduce/properties.ts'
import { NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { formatJobFailure, type JobFailure, rootCauseOfFailure } from '../../../protocols/mapreduce/text/failures.ts'
import { findCombinerOutputMismatch } from '../../../protocols/mapreduce/user-functions/combinerMismatch.ts'
import { createJobOutcome, formatJobEnd } from '../../story/jobFaults.ts'
import type { OutcomePart } from '../../story/labStory.ts'
import { countLocalReads } from '../placement/taskPlacements.ts'
import { type FinishedJobRun, summarizeJobRun } from './jobSummary.ts'

const STATUS_TEXTS = {
  jobDone: 'the job gives the correct output',
  clientNotNotified: 'the client never learns that the job is done',
  outputWrong: 'the output is wrong',
  outputUnavailable: 'a part of the output cannot be read',
  jobFailed: 'the job fails',
  jobNotStarted: 'the job does not start',
  jobUnfinished: 'the job does not finish',
} as const

export const isBlockFailure = ({ kind }: JobFailure): boolean =>
  kind === 'blockUnavailable' || kind === 'blockUnreadable'

/** Returns the block of the output that has the fewest live replicas. A deleted file has no holders. */
export function findWeakestOutputBlock(run: FinishedJobRun) {
  const { job, namenode, workers } = summarizeJobRun(run)
  return [...(job?.reduces.keys() ?? [])]
    .flatMap((file) =>
      (blocksOfOutputFile(namenode, file) ?? [{ id: '' }]).map(({ id }) => {
        const holders = workers.filter(({ state }) => state.blocks[id])
        return { file, holders, live: holders.filter(({ isUp }) => isUp) }
      }),
    )
    .sort((a, b) => a.live.length - b.live.length)[0]
}

export function classifyJobRun(run: FinishedJobRun): keyof typeof STATUS_TEXTS {
  const summary = summarizeJobRun(run)
  const { isDone, client, job } = summary
  if (!isDone)
    return (client.why ?? job?.why) ? 'jobFailed' : client.phase === 'idle' ? 'jobNotStarted' : 'jobUnfinished'
  if (findWeakestOutputBlock(run)?.live.length === 0 || isNodeCrashed(run.end, NAMENODE)) return 'outputUnavailable'
  const verdict =
    run.end.verdicts[mapReduceProperties.properties.findIndex(({ name }) => name === 'OutputIsDirectCount')]
  if (findCombinerOutputMismatch(summary) || (verdict?.holds === false && verdict.outside === undefined))
    return 'outputWrong'
  return client.phase === 'done' ? 'jobDone' : 'clientNotNotified'
}

export function describeOutcomeOfJob(run: FinishedJobRun): OutcomePart[] {
  const { isDone, client, job, counters, wasted, workers } = summarizeJobRun(run)
  const status = { id: 'status', says: STATUS_TEXTS[classifyJobRun(run)] }
  const failure = client.why ?? job?.why
  const spare = Math.min(run.scenario.config.replication, workers.length) - 1
  const tolerance = createJobOutcome('replication', 'HDFS tolerates', count(spare, 'failed worker'))
  if (!isDone) {
    const cause = failure && rootCauseOfFailure(failure)
    // If several blocks are lost, it is chance which of them ends the job.
    const needsHdfs = cause && (isBlockFailure(cause) || (cause.kind === 'noAnswer' && cause.node === NAMENODE))
    const reason = needsHdfs ? 'HDFS cannot read or write one of its blocks' : cause && formatJobFailure(cause)
    return [status, ...(reason ? [{ id: 'failure', says: `the job fails, because ${reason}` }] : []), tolerance]
  }
  const live = findWeakestOutputBlock(run)?.live.length
  const failedReads = Object.values(client.reads).filter(({ phase }) => phase === 'failed').length
  return [
    status,
    tolerance,
    createJobOutcome('output', 'the output has', count(counters.REDUCE_OUTPUT_RECORDS ?? 0, 'pair')),
    createJobOutcome('files', 'the reducers write', count(job?.reduces.length ?? 0, 'file')),
    createJobOutcome('pairs', 'the reducers receive', count(counters.REDUCE_INPUT_RECORDS ?? 0, 'pair')),
    createJobOutcome('time', 'the job ends after', formatJobEnd(run)),
    createJobOutcome(
      'locality',
      'the master places',
      `${count(job ? countLocalReads(job).local : 0, 'map task')} beside the input`,
    ),
    createJobOutcome('wasted', 'the job wastes', count(wasted.length, 'task attempt')),
    createJobOutcome('reads', 'the client has', count(failedReads, 'failed read')),
    ...(live === undefined
      ? []
      : [createJobOutcome('replicas', 'each output file has at least', count(live, 'live replica'))]),
  ]
}
