import { type Job, type Report, runJob } from './job.ts'
import { loadExperiment } from './registry.ts'

/** The thread of one job: the first message is the job, what it says are reports. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<Job>) => void runJob(data, loadExperiment, (report: Report) => self.postMessage(report)),
  { once: true },
)
