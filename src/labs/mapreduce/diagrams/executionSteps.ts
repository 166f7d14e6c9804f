import { plannedJobsOf } from '../../../protocols/mapreduce/chain/jobs.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { jobInputFiles } from '../../../protocols/mapreduce/data/inputFiles.ts'
import { planInputSplits } from '../model/inputSplits.ts'
import type { JobViewModel } from '../model/jobViewModel.ts'
import type { MapTaskViewModel } from '../model/mapTasks.ts'

/** The steps of a job, numbered from 1 as in the execution overview of Dean and Ghemawat (2004). */
export const JOB_EXECUTION_STEPS = ['submit', 'schedule', 'read', 'local write', 'remote read', 'write'] as const
export type JobExecutionStep = (typeof JOB_EXECUTION_STEPS)[number]

const MAX_MAP_TASKS = 6
const MAX_REDUCERS = 3

/**
 * Whether a job has few enough tasks for the diagram. Always false if the input is a single text, because counting the
 * splits of a large text would be slow.
 */
export function canDrawExecutionOverview(config: MapReduceConfig): boolean {
  const { input } = config
  const [{ reducers }, ...laterJobs] = plannedJobsOf(config)
  if (laterJobs.length > 0) return false
  if (input === undefined || !('files' in input || 'pairs' in input) || reducers > MAX_REDUCERS) return false
  return planInputSplits(jobInputFiles(config, undefined), config).length <= MAX_MAP_TASKS
}

export function hasReadInputSplit({ status, activity }: MapTaskViewModel): boolean {
  return status === 'done' || activity === 'mapping' || activity === 'writing'
}

/** Returns the latest step that any task of the job has reached, or undefined before the job is submitted. */
export function findLatestExecutionStep({ job, maps, reduces, outputs }: JobViewModel): JobExecutionStep | undefined {
  const isReached: Record<JobExecutionStep, boolean> = {
    submit: job !== null,
    schedule: maps.some(({ worker }) => worker !== undefined),
    read: maps.some(hasReadInputSplit),
    'local write': maps.some(({ partitions }) => partitions !== undefined),
    'remote read': reduces.some(({ pieces }) => pieces.includes('here')),
    write: outputs.some(({ status }) => status !== 'none'),
  }
  return JOB_EXECUTION_STEPS.findLast((step) => isReached[step])
}
