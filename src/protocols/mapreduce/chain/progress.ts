import type { MapReduceCluster } from '../cluster.ts'
import type { MapReduceJob, MapReduceWorkerState, PlannedJob } from '../state.ts'

/** A job of a chain, and how far it has got. */
export interface ChainedJobProgress extends PlannedJob {
  /** The position in the chain, starting at 1. */
  readonly job: number
  readonly status: 'waiting' | 'running' | 'done' | 'failed'
  /** The master's record of the job. Undefined until the master has accepted the job. */
  readonly record: MapReduceJob | undefined
}

/** Returns the progress of each job of the chain, or an empty list if the scenario has no chain. */
export function chainProgressOf({ client, master }: Pick<MapReduceCluster, 'client' | 'master'>): ChainedJobProgress[] {
  const records = [...(master.finishedJobs ?? []), ...(master.job === null ? [] : [master.job])]
  return (client.chain?.jobs ?? []).map((planned, i) => {
    const record = records[i]
    const hasClientFailed = client.phase === 'failed' && client.chain?.job === i + 1
    const phase = record?.phase ?? (hasClientFailed ? 'failed' : 'waiting')
    return { ...planned, job: i + 1, status: phase === 'splitting' ? 'running' : phase, record }
  })
}

/**
 * Whether the tasks on a worker belong to this job. In a chain of jobs, a worker keeps the tasks of the previous job
 * until it receives the first message of the next job.
 */
export function workerHasTasksOfJob(worker: MapReduceWorkerState, job: MapReduceJob | null | undefined): boolean {
  return job?.chain === undefined || worker.chain?.run === job.run
}
