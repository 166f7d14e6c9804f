import type { Job, Report } from './job.ts'

/**
 * Runs a job in its own web worker, so that the page stays responsive.
 *
 * @returns a function that cancels the job immediately. Nothing is reported after that.
 */
export function startInWorker(job: Job, report: (report: Report) => void): () => void {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  // The worker has only this job, so terminating the worker cancels it. Unlike a message, this works even while the
  // worker is busy building a large ring.
  const end = () => worker.terminate()
  const fail = (why: string) => {
    end()
    report({ kind: 'failed', why })
  }
  worker.addEventListener('message', ({ data }: MessageEvent<Report>) => {
    if (data.kind === 'done' || data.kind === 'failed') end()
    report(data)
  })
  worker.addEventListener('messageerror', () => fail('The result of the experiment could not be read'))
  worker.addEventListener('error', (event) => {
    event.preventDefault()
    fail(event.message || 'The code that runs experiments could not be loaded. Check your connection')
  })
  worker.postMessage(job)
  return end
}
