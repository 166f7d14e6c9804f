import type { Sentence } from '../../engine/record/stepNote.ts'
import { formatCount } from '../../engine/text/plural.ts'
import { hadoopTaskCounters } from '../../protocols/mapreduce/counters.ts'
import type { JobMasterFact } from '../../protocols/mapreduce/facts.ts'
import {
  type DataLocality,
  MAPREDUCE_CLIENT,
  MAPREDUCE_MASTER,
  NAMENODE,
  type TaskAssignment,
} from '../../protocols/mapreduce/state.ts'
import { formatJobFailure } from '../../protocols/mapreduce/text/failures.ts'
import { formatTruncatedList } from '../../protocols/mapreduce/text/phrases.ts'
import { formatMapReduceTask } from '../../protocols/mapreduce/text/taskNames.ts'
import type { SentencesByFactKind } from '../createFactNarration.ts'
import { explanation } from '../explanation.ts'
import { nodesInSentence } from '../nodesInSentence.ts'
import { changedValueInSentence, nodeInSentence, say } from '../sentence.ts'
import { formatJobPositionInChain, formatMapReduceTasks } from './jobPhrases.ts'

const master = nodeInSentence(MAPREDUCE_MASTER)
const client = nodeInSentence(MAPREDUCE_CLIENT)
const namenode = nodeInSentence(NAMENODE)

const LOCALITY_LABELS: Readonly<Record<DataLocality, string>> = {
  node: 'data-local',
  rack: 'same rack',
  remote: 'other rack',
}

/** The maximum number of assignments that a sentence lists. */
const MAX_NAMED_ASSIGNMENTS = 4

/** Returns a phrase such as "map tasks 0 and 1 to workers w1 and w2". For many tasks, it gives only their number. */
function formatAssignments(assigned: readonly TaskAssignment[]): Sentence {
  if (assigned.length > MAX_NAMED_ASSIGNMENTS) return say`${assigned.length} tasks to idle workers`
  const tasks = formatMapReduceTasks(
    assigned.map(({ task }) => task),
    MAX_NAMED_ASSIGNMENTS,
  )
  return say`${tasks} to ${assigned.length === 1 ? 'worker' : 'workers'} ${nodesInSentence(assigned.map(({ worker }) => worker))}`
}

export const jobMasterSentences: SentencesByFactKind<JobMasterFact> = {
  jobAccepted: ({ fileCount, chain }) => ({
    line: 'run.splits',
    value: formatCount(fileCount, 'file'),
    says: say`The ${master} ${changedValueInSentence(`accepts ${formatJobPositionInChain(chain)}`)}`,
    sends: say`asks the ${namenode} where the input blocks are stored`,
  }),
  duplicateSubmissionAnswered: ({ isOver }) => ({
    says: say`The ${master} has already accepted this job`,
    sends: isOver ? say`tells the ${client} how the job ended` : say`sends the ${client} another confirmation`,
  }),
  blockListRequestedAgain: ({ files }) => ({
    sends: say`asks the ${namenode} again for the blocks of ${formatTruncatedList(files)}`,
  }),
  tasksCreated: ({ job, mapCount, reducerCount, inputBytes }) => ({
    line: 'run.tasks',
    value: `M = ${mapCount}, R = ${reducerCount}`,
    says:
      job > 1
        ? say`The ${master} creates ${formatCount(mapCount, 'map task')} to ${changedValueInSentence(`read ${formatCount(inputBytes, 'byte')} back from HDFS`)}, because job ${job - 1} kept no data in memory`
        : say`The ${master} ${changedValueInSentence(`creates ${formatCount(mapCount, 'map task')}`)}, one per input split, and ${formatCount(reducerCount, 'reducer')}`,
  }),
  jobEnded: ({ why, chain }) => ({
    line: 'done.end',
    value: why ? 'failed' : 'done',
    ...(why && explanation`The ${master} ${changedValueInSentence('aborts the job')}: ${formatJobFailure(why)}`),
    sends: say`tells the ${client} that ${formatJobPositionInChain(chain)} ${why ? 'has failed' : 'is done'}`,
  }),
  jobEndResent: () => ({ sends: say`tells the ${client} again that the job has ended` }),
  jobClosed({ hasReducers, isWordCount, reports }) {
    if (!hasReducers)
      return explanation`The ${master} has finished the job. It had no reducers, so no data was shuffled`
    const { REDUCE_OUTPUT_RECORDS, SHUFFLED_BYTES } = hadoopTaskCounters([], reports)
    // A user's reducer may write several rows with the same key.
    const output = formatCount(REDUCE_OUTPUT_RECORDS, isWordCount ? 'key' : 'row')
    return explanation`The ${master} has finished the job. The shuffle moved ${formatCount(SHUFFLED_BYTES, 'byte')}, and the output has ${output}`
  },
  chainedJobClosed: ({ chain, read, written }) =>
    explanation`The ${master} has finished ${formatJobPositionInChain(chain)}, which read ${formatCount(read, 'byte')} from HDFS and wrote ${formatCount(written, 'byte')} to HDFS`,
  failedJobClosed: ({ why }) => explanation`The ${master} has ended the job, which failed: ${formatJobFailure(why)}`,

  attemptAssigned: ({ task, worker, locality, backup }) => [
    ...(locality ? [{ line: 'schedule.near', value: `${task}: ${worker}, ${LOCALITY_LABELS[locality]}` }] : []),
    { line: backup ? 'tick.backup' : locality ? 'schedule.map' : 'schedule.reduce', value: `${task} on ${worker}` },
  ],
  tasksScheduled: ({ assigned }) => ({ sends: say`assigns ${formatAssignments(assigned)}` }),
  backupsScheduled: ({ assigned }) => ({
    says: say`The ${master} detects ${changedValueInSentence(assigned.length === 1 ? 'a straggler' : 'stragglers')}`,
    sends: say`assigns ${assigned.length === 1 ? 'a backup' : 'backups'} of ${formatAssignments(assigned)}`,
  }),
  assignmentResent: ({ attempt, worker }) => ({
    says: say`The ${master} learns that worker ${nodeInSentence(worker)} never received ${formatMapReduceTask(attempt)}`,
    sends: [changedValueInSentence('resends the task')],
  }),
  mapCompleted: ({ task, attempt, worker, barrier, hasReducers }) => [
    { line: 'done.first', value: `m${task}.${attempt}`, outcome: true },
    {
      line: 'done.keep',
      value: `m${task} on ${worker}`,
      says:
        barrier === null
          ? say`The ${master} records that ${changedValueInSentence(`map task ${task} is done`)} and that its output is ${hasReducers ? say`on worker ${nodeInSentence(worker)}` : 'in HDFS'}`
          : say`The ${master} learns that map task ${task} is done, ${changedValueInSentence('ending the map phase')}`,
    },
  ],
  reduceCompleted: ({ task, attempt, isLast }) => [
    { line: 'done.first', value: `r${task}.${attempt}`, outcome: true },
    {
      line: 'done.keep',
      value: `r${task}`,
      says: isLast
        ? say`The ${master} learns that reducer ${task} is done, ${changedValueInSentence('ending the reduce phase')}`
        : say`The ${master} records that ${changedValueInSentence(`reducer ${task} is done`)}`,
    },
  ],
  reducerCopyRecorded: ({ task, isShuffleComplete }) =>
    explanation`The ${master} learns that reducer ${task} has fetched all its input${isShuffleComplete ? ', which ends the shuffle' : ''}`,
  reducersNotified: ({ reducers }) => ({
    line: 'done.tell',
    value: reducers.join(', '),
    sends: say`notifies ${formatMapReduceTasks(reducers)}`,
  }),
  outputLocationsResent: ({ worker }) => ({
    sends: say`resends the map output locations to worker ${nodeInSentence(worker)}`,
  }),
  attemptKilled: ({ attempt, worker }) => ({
    line: 'done.kill',
    value: attempt,
    sends: say`kills the attempt on ${nodeInSentence(worker)}`,
  }),
  attemptFailureReceived: ({ attempt, why }) => ({
    line: 'tick.rerun',
    value: attempt,
    says: say`The ${master} learns that ${changedValueInSentence(`an attempt at ${formatMapReduceTask(attempt)} has failed`)}: ${formatJobFailure(why)}`,
  }),
  fetchFailureReceived: ({ map, worker }) =>
    explanation`The ${master} learns that the output of map task ${map} cannot be fetched from worker ${nodeInSentence(worker)}`,
  unfetchableMapRequeued: ({ map }) => ({
    line: 'tick.rerun',
    value: `m${map}`,
    says: say`It must ${changedValueInSentence('re-execute')} the task`,
  }),
  tasksRequeued: ({ tasks }) => ({
    line: 'tick.rerun',
    value: tasks.join(', '),
    says: say`It must ${changedValueInSentence('re-execute')} ${formatMapReduceTasks(tasks)}`,
  }),
  taskReportIgnored: () => ({
    line: 'done.first',
    value: 'first',
    outcome: false,
    says: say`The ${master} ignores this task report, because it is a duplicate or out of date`,
  }),

  workersPinged: ({ count }) => [
    { line: 'tick.lost', value: 'no timeout', outcome: false },
    {
      line: 'tick.ping',
      says: say`The ${master} checks that its workers are alive`,
      sends: say`pings ${formatCount(count, 'worker')}`,
    },
  ],
  pingsStopped: () => explanation`The ${master} stops pinging the workers, because the job is over`,
  pingsContinued: () => explanation`The job is over, but the ${master} continues to check its workers`,
  workerHeartbeatReceived: ({ worker, hasLostAssignments }) => ({
    line: 'tick.ping',
    ...(!hasLostAssignments && explanation`The ${master} receives a heartbeat from worker ${nodeInSentence(worker)}`),
  }),
  workerRegistered: ({ worker, isNew }) => ({
    line: 'tick.ping',
    value: worker,
    says: say`The ${master} ${changedValueInSentence(`registers ${isNew ? 'the new ' : ''}worker ${worker}`)}${isNew ? '' : ' as alive'}`,
    sends: say`confirms the registration`,
  }),
  workerTimedOut: ({ worker }) => ({
    line: 'tick.lost',
    value: worker,
    outcome: true,
    says: say`The ${master} ${changedValueInSentence(`marks worker ${worker} dead`)} after missed heartbeats`,
  }),
  workerRestartDetected: ({ worker }) => ({
    line: 'tick.lost',
    value: worker,
    outcome: true,
    says: say`The ${master} learns that ${changedValueInSentence(`worker ${worker} has restarted`)}`,
  }),
}
