import type { ByteString } from '../../../engine/input/utf8.ts'
import { nameOfOutputFile } from '../state.ts'
import type { JobCountersAndWarnings } from './jobReport.ts'
import type { CapturedJob } from './recordedScenario.ts'
import { runStreamingJobInMemory, type StreamingCommandRunner } from './runJobInMemory.ts'
import type { StreamingJob } from './streamingJob.ts'
import type { CapturedStreamingJobData } from './streamingResult.ts'

/** Returns the contents of a job's output files. */
export const outputFilesOfCapturedJob = ({ job, recording }: CapturedJob): ByteString[] =>
  (job.reducers === 0 ? recording.maps : recording.reduces).map(({ output }) =>
    output.map((pair) => `${pair.join(job.outputSeparator)}\n`).join(''),
  )

/** Runs the jobs in order. Each later job reads the output files of the previous job. */
export async function runStreamingChainInMemory(
  jobs: readonly StreamingJob[],
  inputFiles: CapturedStreamingJobData['files'],
  report: JobCountersAndWarnings,
  createRunner: (job: StreamingJob, index: number) => StreamingCommandRunner,
): Promise<CapturedJob[]> {
  const captured: CapturedJob[] = []
  let files = inputFiles
  for (const [i, job] of jobs.entries()) {
    const runCommand = createRunner(job, i)
    const recording = await runStreamingJobInMemory(job, files, report, async (role, task, environment, input) =>
      job[role] === undefined ? input : runCommand(role, task, environment, input),
    )
    captured.push({ job, recording })
    files = outputFilesOfCapturedJob({ job, recording }).map((content, task) => ({
      name: nameOfOutputFile(task, { job: i + 1, jobCount: jobs.length }),
      content,
    }))
  }
  return captured
}
