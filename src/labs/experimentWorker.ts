import { type ExperimentJob, type ExperimentJobReport, runExperimentJob } from '../experiments/experimentJob.ts'
import { loadExperiment } from '../experiments/registry.ts'
import { serveWorkerTask } from '../store/worker/serveWorkerTask.ts'

/**
 * Runs one experiment job in a web worker. It returns nothing: results, errors and the end of the job are all sent
 * through `report`.
 */
export const runExperimentJobInWorker = (job: ExperimentJob, report: (report: ExperimentJobReport) => void) =>
  runExperimentJob(job, loadExperiment, report)

serveWorkerTask(runExperimentJobInWorker)
