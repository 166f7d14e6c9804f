import type { PlannedJob } from '../../../protocols/mapreduce/state.ts'

/** Returns a text such as "PageRank, round 2", or an empty string for a job without a name that runs once. */
export function formatChainedJobName({ name, round }: PlannedJob): string {
  return [name, round && `round ${round}`].filter(Boolean).join(', ')
}

/** Returns a text such as "Job 2 of 3: PageRank, round 2". */
export function formatChainedJobTitle(jobs: readonly PlannedJob[], position: number): string {
  const job = jobs[position - 1]
  const name = job === undefined ? '' : formatChainedJobName(job)
  return `Job ${position} of ${jobs.length}${name === '' ? '' : `: ${name}`}`
}

/** Says where the input of a job in a chain comes from, and where its output goes. */
export function describeDataFlowOfJob(position: number, jobCount: number): string {
  if (position === 1) return 'Writes its output to HDFS for job 2'
  const reads = `Reads the output of job ${position - 1} from HDFS`
  return position === jobCount ? reads : `${reads}, and writes the input of job ${position + 1}`
}
