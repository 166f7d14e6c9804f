import { type ExperimentJob, type ExperimentJobReport, runExperimentJob } from './experimentJob.ts'
import { loadExperiment } from './registry.ts'

/** The web worker for one experiment job. The first message is the job, and the worker replies with reports. */
self.addEventListener(
  'message',
  ({ data }: MessageEvent<ExperimentJob>) =>
    void runExperimentJob(data, loadExperiment, (report: ExperimentJobReport) => self.postMessage(report)),
  { once: true },
)
