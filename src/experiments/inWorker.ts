import type { Job, Report } from './job.ts'

/**
 * Does a job in a thread of its own, so that the page stays free.
 *
 * @returns ends the job at once, wherever it is; nothing is reported after that.
 */
export function startInWorker(job: Job, report: (report: Report) => void): () => void {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  // The thread has this one job, so ending the thread is the cancelling: it works even while a large ring is
  // being built, when a message would not be read.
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
