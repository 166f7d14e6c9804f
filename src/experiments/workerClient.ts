import type { ExperimentJob, ExperimentJobReport } from './experimentJob.ts'

/**
 * Runs a job in its own web worker, so that the page stays responsive.
 *
 * @returns a function that cancels the job immediately. Nothing is reported after that.
 */
export function startExperimentWorker(job: ExperimentJob, report: (report: ExperimentJobReport) => void): () => void {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  // The worker has only this job, so terminating the worker cancels it. Unlike a message, this works even while the
  // worker is busy building a large ring.
  const terminate = () => worker.terminate()
  const fail = (why: string) => {
    terminate()
    report({ kind: 'failed', why })
  }
  worker.addEventListener('message', ({ data }: MessageEvent<ExperimentJobReport>) => {
    if (data.kind === 'done' || data.kind === 'failed') terminate()
    report(data)
  })
  worker.addEventListener('messageerror', () => fail('The result of the experiment could not be read'))
  worker.addEventListener('error', (event) => {
    event.preventDefault()
    fail(event.message || 'The code that runs experiments could not be loaded. Check your connection')
  })
  worker.postMessage(job)
  return terminate
}
