import { type Job, type Report, runJob } from './job.ts'
import { loadExperiment } from './registry.ts'

/** The web worker for one experiment job. The first message is the job, and the worker replies with reports. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<Job>) => void runJob(data, loadExperiment, (report: Report) => self.postMessage(report)),
  { once: true },
)
