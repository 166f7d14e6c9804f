import type { JobFact } from '../../protocols/mapreduce/facts.ts'
import type { TimelineMarksByFactKind } from '../createFactNarration.ts'
import { defineMilestones } from '../defineMilestones.ts'

export const mapReduceMilestones = defineMilestones({
  inputWritten: () => 'Input in HDFS',
  backupTask: (task: string) => `Backup of ${task}`,
  rerunTask: (task: string) => `Re-execute ${task}`,
  mapsDone: () => 'Maps done',
  mapsDoneAgain: () => 'Maps done again',
  shuffleDone: () => 'Shuffle done',
  reduceDone: (reducer: number) => `r${reducer} done`,
  // The next four milestones occur only when a prerecorded Hadoop Streaming job is replayed. Its key steps refer to
  // them by task number, which stays the same if the task runs on another worker.
  mapperRan: (task: number) => `Map task ${task} ran`,
  mapOutputWritten: (task: number) => `Map output ${task} written`,
  reducerFetched: (reducer: number) => `Reducer ${reducer} fetched`,
  reducerRan: (reducer: number) => `Reducer ${reducer} ran`,
  jobDone: () => 'Job done',
  chainedJobDone: (job: number) => `Job ${job} done`,
  chainedJobStarts: (job: number) => `Job ${job} starts`,
  jobFailed: () => 'Job failed',
  rerunJob: () => 'Job restarted',
  slowDown: (worker: string) => `${worker} slows down`,
  speedUp: (worker: string) => `${worker} speeds up`,
  workerFailed: (worker: string) => `${worker} marked dead`,
})

const routine = () => 'routine' as const
const routineIfLate = ({ isLate }: { isLate: boolean }) => (isLate ? 'routine' : undefined)

export const mapReduceTimelineMarks: TimelineMarksByFactKind<JobFact> = {
  inputWritten: () => mapReduceMilestones.inputWritten(),
  jobResubmitted: () => mapReduceMilestones.rerunJob(),
  jobAbortedByClient: () => mapReduceMilestones.jobFailed(),
  tasksCreated: ({ job }) => (job > 1 ? mapReduceMilestones.chainedJobStarts(job) : undefined),
  attemptAssigned: ({ task, attempt, backup }) =>
    backup ? mapReduceMilestones.backupTask(task) : attempt > 0 ? mapReduceMilestones.rerunTask(task) : undefined,
  mapCompleted: ({ barrier }) =>
    barrier === null ? undefined : barrier > 1 ? mapReduceMilestones.mapsDoneAgain() : mapReduceMilestones.mapsDone(),
  reducerCopyRecorded: ({ isShuffleComplete }) => (isShuffleComplete ? mapReduceMilestones.shuffleDone() : undefined),
  reduceCompleted: ({ task, isLast }) => (isLast ? undefined : mapReduceMilestones.reduceDone(task)),
  jobEnded: ({ why, chain }) =>
    why
      ? mapReduceMilestones.jobFailed()
      : chain
        ? mapReduceMilestones.chainedJobDone(chain.job)
        : mapReduceMilestones.jobDone(),
  workerTimedOut: ({ worker }) => mapReduceMilestones.workerFailed(worker),
  // Stored runs refer to a restart by the id of `workerFailed`.
  workerRestartDetected: ({ worker }) => ({
    ...mapReduceMilestones.workerFailed(worker),
    label: `${worker} restarted`,
  }),
  speedChanged: ({ from, to }, self) => mapReduceMilestones[to > from ? 'slowDown' : 'speedUp'](String(self)),
  recordedMapperRan: ({ task }) => mapReduceMilestones.mapperRan(task),
  mapOutputWritten: ({ task, isRecorded }) => (isRecorded ? mapReduceMilestones.mapOutputWritten(task) : undefined),
  reducerInputComplete: ({ task, isRecorded }) => (isRecorded ? mapReduceMilestones.reducerFetched(task) : undefined),
  recordedReducerRan: ({ task }) => mapReduceMilestones.reducerRan(task),

  workerHeartbeatReceived: ({ hasLostAssignments }) => (hasLostAssignments ? undefined : 'routine'),
  jobClosed: routineIfLate,
  chainedJobClosed: routineIfLate,
  failedJobClosed: routineIfLate,
  workersPinged: routine,
  pingsStopped: routine,
  pingsContinued: routine,
  pingAnswered: routine,
  taskReportIgnored: routine,
  duplicateAssignmentIgnored: routine,
  outdatedLocationsIgnored: routine,
  earlierJobMessageIgnored: routine,
}
