import { countInputSplits } from '../../../engine/input/inputSplits.ts'
import { createExpectedGotError, type ValidationError } from '../../../engine/scenario/createExpectedGotError.ts'
import { createArray } from '../../../engine/text/collections.ts'
import { sumOverItems } from '../../collections.ts'
import { MAPREDUCE_LIMITS, type MapReduceConfig } from '../config.ts'
import { JOB_LIMITS } from '../jobSchema.ts'
import { prerecordedOutputFileContents, prerecordedOutputLines } from '../recorded/replay.ts'
import { prerecordedJobsOf } from '../recorded/schema.ts'
import { type ChainLimitFailure, formatChainLimit } from '../text/failures.ts'
import { plannedJobsOf } from './jobs.ts'

interface JobDimensions {
  readonly jobCount: number
  readonly reducers: number
  readonly blockBytes: number
  readonly splitBytes: number
}

/**
 * Returns the limit that a job of a chain exceeds with input files of these sizes, if any. The limits for a single job
 * are divided equally among the jobs of the chain, so that a whole chain is never more work than the largest allowed
 * single job.
 */
export function findExceededChainLimit(
  fileSizes: readonly number[],
  { jobCount, reducers, blockBytes, splitBytes }: JobDimensions,
): ChainLimitFailure | undefined {
  const splits = sumOverItems(fileSizes, (size) => countInputSplits(size, splitBytes))
  const amounts = [
    ['bytes', sumOverItems(fileSizes, (size) => size)],
    ['blocks', sumOverItems(fileSizes, (size) => Math.ceil(size / blockBytes))],
    ['splits', splits],
    ['fetches', splits * reducers],
  ] as const
  for (const [unit, amount] of amounts) {
    const limit = Math.floor(MAPREDUCE_LIMITS[unit] / jobCount)
    if (amount > limit) return { kind: 'chainLimit', unit, amount, limit }
  }
  return undefined
}

/**
 * Checks the limits of a chain as far as they are known before it runs. Unless the chain is prerecorded, the size
 * of a later job's input is not known yet, so the master checks it when that job starts.
 */
export function validateJobChainLimits(config: MapReduceConfig, inputSizes: readonly number[]): ValidationError[] {
  const jobs = plannedJobsOf(config)
  const jobCount = jobs.length
  if (jobCount === 1) return []
  if (jobCount > JOB_LIMITS.chainedJobs) {
    return [
      createExpectedGotError('config.job', `at most ${JOB_LIMITS.chainedJobs} jobs, counting every round`, jobCount),
    ]
  }
  const { block_bytes: blockBytes, split_bytes: splitBytes = blockBytes } = config
  const recordedSizes = prerecordedJobsOf(config).map((job) =>
    prerecordedOutputLines(job).map((_, task) => prerecordedOutputFileContents(job, task).length),
  )
  for (const [i, { reducers, splitBytes: ownSplitBytes }] of jobs.entries()) {
    const sizes = i === 0 ? inputSizes : (recordedSizes[i - 1] ?? createArray(jobs[i - 1]?.reducers ?? 0, () => 0))
    const exceeded = findExceededChainLimit(sizes, {
      jobCount,
      reducers,
      blockBytes,
      splitBytes: ownSplitBytes ?? splitBytes,
    })
    if (exceeded === undefined) continue
    const expected = `at most ${formatChainLimit(exceeded)} for each job in a chain of ${jobCount} jobs`
    return [createExpectedGotError('config.job', expected, exceeded.amount)]
  }
  return []
}
