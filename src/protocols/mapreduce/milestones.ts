import { defineMilestones } from '../../engine/kernel/milestone.ts'

/** The milestones of a MapReduce job. */
export const mapReduceMilestones = defineMilestones({
  inputWritten: () => 'Input in HDFS',
  backupTask: (task: string) => `Backup of ${task}`,
  rerunTask: (task: string) => `Re-execute ${task}`,
  mapsDone: () => 'Maps done',
  mapsDoneAgain: () => 'Maps done again',
  shuffleDone: () => 'Shuffle done',
  reduceDone: (reducer: number) => `r${reducer} done`,
  // Only a recorded job has the next four. Its key steps need names that stay the same if a task changes workers.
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
