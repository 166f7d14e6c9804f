import type { StreamingJob } from '../../protocols/mapreduce/streaming/streamingJob.ts'
import type { StreamingResult, StreamingRunOptions } from '../../protocols/mapreduce/streaming/streamingResult.ts'
import { CliProgressReporter } from '../progress.ts'
import { runStreamingJob } from './runStreamingJob.ts'

/** Runs a job, and reports its progress and the warnings about its files on standard error. */
export async function runWithProgress(job: StreamingJob, options: StreamingRunOptions): Promise<StreamingResult> {
  const progress = new CliProgressReporter()
  const percent = (fraction: number) => `${Math.floor(100 * fraction)}%`
  try {
    return await runStreamingJob(job, {
      onFileWarnings: printWarnings,
      onProgress: ({ map, reduce }) => progress.report(() => `map ${percent(map)} reduce ${percent(reduce)}`),
      ...options,
    })
  } finally {
    progress.end()
  }
}

export function printWarnings(warnings: readonly string[]): void {
  for (const warning of warnings) console.error(`Warning: ${warning}`)
}
