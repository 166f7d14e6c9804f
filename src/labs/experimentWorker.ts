import { type ExperimentJob, type ExperimentJobReport, runExperimentJob } from '../experiments/experimentJob.ts'
import { loadExperiment } from '../experiments/registry.ts'
import { serveWorkerTask } from '../store/worker/serveWorkerTask.ts'

/** Runs one experiment job. Every report, including the last, is sent as progress. */
export const experimentWorkerTask = (job: ExperimentJob, report: (report: ExperimentJobReport) => void) =>
  runExperimentJob(job, loadExperiment, report)

serveWorkerTask(experimentWorkerTask)
