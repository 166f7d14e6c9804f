import type { ExperimentJob, ExperimentJobReport } from '../experiments/experimentJob.ts'
import { adviseOnBlockedCode } from '../store/worker/adviseOnBlockedCode.ts'
import { runWorkerTask } from '../store/worker/runWorkerTask.ts'
import type { runExperimentJobInWorker } from './experimentWorker.ts'

const describeLoadError = () => `The code that runs experiments could not be loaded. ${adviseOnBlockedCode()}`

/**
 * Runs a job in its own web worker, so that the page stays responsive.
 *
 * @returns a function that cancels the job immediately. Nothing is reported after that.
 */
export function startExperimentWorker(job: ExperimentJob, report: (report: ExperimentJobReport) => void): () => void {
  const worker = new Worker(new URL('./experimentWorker.ts', import.meta.url), { type: 'module' })
  worker.addEventListener('messageerror', () => {
    worker.terminate()
    report({ kind: 'failed', why: 'The result of the experiment could not be read' })
  })
  return runWorkerTask<typeof runExperimentJobInWorker>(worker, job, {
    onProgress: report,
    onError: (message) => report({ kind: 'failed', why: message || describeLoadError() }),
  })
}
