import type { MapReduceConfig } from '../config.ts'
import type { UserJob } from '../jobSchema.ts'
import type { UserJobFunctions } from '../state.ts'

/** One job that the client submits. A job with `repeat: 3` gives three of these. */
export interface PlannedJob {
  readonly name?: string
  /** The round of a repeated job, starting at 1. Absent if the job runs once. */
  readonly round?: number
  /** Absent if the job has no user-defined functions, such as the built-in word count. */
  readonly functions?: UserJobFunctions
  readonly reducers: number
}

/** Returns the jobs with user-defined functions as the scenario lists them, without expanding `repeat`. */
export function userJobsOf({ job }: Pick<MapReduceConfig, 'job'>): readonly UserJob[] {
  if (Array.isArray(job)) return job
  return typeof job === 'object' && 'map' in job ? [job] : []
}

/**
 * Returns the jobs in the order in which the client submits them. There is always at least one. The rounds of a
 * repeated job share one `functions` object.
 */
export function jobsOf(config: Pick<MapReduceConfig, 'job' | 'reducers'>): readonly [PlannedJob, ...PlannedJob[]] {
  const [first = { reducers: config.reducers }, ...later] = userJobsOf(config).flatMap(
    ({ name, reducers = config.reducers, repeat = 1, ...functions }) =>
      Array.from(
        { length: repeat },
        (_, i): PlannedJob => ({
          ...(name === undefined ? {} : { name }),
          ...(repeat === 1 ? {} : { round: i + 1 }),
          functions,
          reducers,
        }),
      ),
  )
  return [first, ...later]
}
