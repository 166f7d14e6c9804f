import type { FactUnionFromTable, FactWithoutFields } from '../../engine/kernel/fact.ts'
import type { HdfsFact } from '../hdfs/facts.ts'
import type {
  DataLocality,
  JobPositionInChain,
  KeyValuePair,
  MapOutputLocation,
  MapOutputPartition,
  MapReduceTaskId,
  ReduceTaskReport,
  TaskAssignment,
  TaskAttemptId,
} from './state.ts'
import type { JobFailure } from './text/failures.ts'

/** The index of a map task or a reduce task. */
type Task = { task: number }
type Attempt = { attempt: TaskAttemptId }
type Worker = { worker: string }
/** The job's position in a chain of jobs. Undefined if the scenario has a single job. */
type InChain = { chain: JobPositionInChain | undefined }
/** `isLate` is true if the master was no longer waiting for the client's acknowledgment. */
type Acknowledged = { isLate: boolean }

export type JobClientFact = FactUnionFromTable<{
  inputWriteStarted: { fileCount: number }
  inputFileWritten: { file: string }
  inputWritten: FactWithoutFields
  jobSubmitted: InChain
  alreadySubmitted: FactWithoutFields
  submissionConfirmed: FactWithoutFields
  intermediateJobDone: { job: number }
  jobOutcomeReceived: { why: JobFailure | null; isChain: boolean }
  jobOutcomeUnknown: FactWithoutFields
  jobAbortedByClient: { why: JobFailure }
  jobResubmitted: InChain
  nothingToResubmit: FactWithoutFields
}>

export type JobMasterFact = FactUnionFromTable<{
  jobAccepted: InChain & { fileCount: number }
  duplicateSubmissionAnswered: { isOver: boolean }
  blockListRequestedAgain: { files: readonly string[] }
  /** `job` is the position in the chain, or 1 for a single job. */
  tasksCreated: { job: number; mapCount: number; reducerCount: number; inputBytes: number }
  jobEnded: InChain & { why: JobFailure | null }
  jobEndResent: FactWithoutFields
  jobClosed: Acknowledged & { hasReducers: boolean; isWordCount: boolean; reports: readonly ReduceTaskReport[] }
  chainedJobClosed: Acknowledged & { chain: JobPositionInChain; read: number; written: number }
  failedJobClosed: Acknowledged & { why: JobFailure }

  /** `locality` is null for a reduce task. */
  attemptAssigned: TaskAssignment & { attempt: number; locality: DataLocality | null; backup: boolean }
  tasksScheduled: { assigned: readonly TaskAssignment[] }
  backupsScheduled: { assigned: readonly TaskAssignment[] }
  assignmentResent: Attempt & Worker
  /** `barrier` counts how often the map phase has ended. It is null if other map tasks are still unfinished. */
  mapCompleted: Task & Worker & { attempt: number; barrier: number | null; hasReducers: boolean }
  reduceCompleted: Task & { attempt: number; isLast: boolean }
  reducerCopyRecorded: Task & { isShuffleComplete: boolean }
  reducersNotified: { reducers: readonly MapReduceTaskId[] }
  outputLocationsResent: Worker
  attemptKilled: Attempt & Worker
  attemptFailureReceived: Attempt & { why: JobFailure }
  fetchFailureReceived: Worker & { map: number }
  unfetchableMapRequeued: { map: number }
  tasksRequeued: { tasks: readonly MapReduceTaskId[] }
  taskReportIgnored: FactWithoutFields

  workersPinged: { count: number }
  pingsStopped: FactWithoutFields
  pingsContinued: FactWithoutFields
  workerHeartbeatReceived: Worker & { hasLostAssignments: boolean }
  workerRegistered: Worker & { isNew: boolean }
  workerTimedOut: Worker & { missed: number }
  workerRestartDetected: Worker
}>

export type JobWorkerFact = FactUnionFromTable<{
  pingAnswered: FactWithoutFields
  timedOutWaitingForPing: FactWithoutFields
  registrationSent: FactWithoutFields
  registrationConfirmed: { wasMarkedDead: boolean; isNew: boolean }
  workerAdded: { rack: string; isHdfsOnly: boolean }
  workerRecovered: { isHdfsOnly: boolean }
  /** `from` and `to` are the old and the new slowdown factor. A factor of 1 is normal speed. */
  speedChanged: { from: number; to: number }
  duplicateAssignmentIgnored: Attempt
  attemptStopped: Attempt
  attemptFailureReported: Attempt & { why: JobFailure }
  /** In a chain of jobs, a worker or the master has ignored a delayed message of an earlier job. */
  earlierJobMessageIgnored: FactWithoutFields

  mapStarted: Task & { file: string; bytes: number }
  lastLineIncomplete: FactWithoutFields
  mapFunctionStarted: { bytes: number; isRecorded: boolean }
  /**
   * `pairs` is the output for the first `MAP_PREVIEW_LINE_LIMITS.counted` lines, or null if the map function fails on
   * those lines.
   */
  mapFunctionRan: Task & { lineCount: number; pairs: readonly KeyValuePair[] | null }
  recordedMapperRan: Task & { pairs: readonly KeyValuePair[] }
  /** `emitted` and `written` count the pairs before and after the combiner. */
  mapOutputWritten: Task & {
    emitted: number
    written: number
    hasCombiner: boolean
    canCombinerEmitSeveral: boolean
    hasOwnPartitioner: boolean
    isRecorded: boolean
  }
  mapOutputFileStarted: Task & { lineCount: number }
  mapOutputFileWritten: Task
  mapDoneReported: Task
  partitionServed: Worker & { map: number; partition: number; piece: MapOutputPartition | null }

  reducerStarted: Task & { mapCount: number }
  outputLocationsReceived: Task & { sources: readonly MapOutputLocation[] }
  outdatedLocationsIgnored: Task
  localPartitionRead: { piece: MapOutputPartition }
  localReadsFinished: { first: MapOutputPartition; count: number }
  partitionRequested: Task & Worker & { map: number }
  partitionReceived: Task & { map: number; piece: MapOutputPartition }
  latePartitionIgnored: Task & { map: number }
  partitionMissing: Task & Worker
  fetchTimedOut: Task & Worker
  fetchFailureReported: { map: number }
  reducerInputComplete: Task & { bytes: number; isRecorded: boolean }
  reduceFunctionRan: Task & {
    keyCount: number
    inputRecords: number
    output: Pick<MapOutputPartition, 'data' | 'records'>
    hasOneRowPerKey: boolean
    hasOwnComparator: boolean
  }
  recordedReducerRan: Task & { keyCount: number; inputRecords: number; lineCount: number }
  outputWrittenForNextJob: { nextJob: number }
  reduceOutputFileWritten: Task & { file: string }
  reduceDoneReported: Task
}>

export type JobFact = JobClientFact | JobMasterFact | JobWorkerFact
export type MapReduceFact = JobFact | HdfsFact
