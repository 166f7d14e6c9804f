import type { RunAnalysis } from '../../narration/causes/runAnalysis.ts'
import type { AnalysisRequest } from './analysisWorker.ts'

/** A worker that has finished. It is used again, because its start takes longer than most analyses. */
let idleWorker: Worker | undefined

/**
 * Calls `publish` with each version of the analysis. Resolves to false if the worker fails or `signal` aborts, and
 * rejects if the worker cannot start.
 */
export async function analyzeInWorker(
  request: AnalysisRequest,
  publish: (analysis: RunAnalysis) => void,
  signal: AbortSignal,
): Promise<boolean> {
  const worker = idleWorker ?? new Worker(new URL('./analysisWorker.ts', import.meta.url), { type: 'module' })
  idleWorker = undefined
  const { promise, resolve } = Promise.withResolvers<boolean>()
  const end = (hasFinished: boolean) => {
    Object.assign(worker, { onmessage: null, onerror: null })
    signal.onabort = null
    // A busy worker could not read a request to stop.
    if (hasFinished) idleWorker = worker
    else worker.terminate()
    resolve(hasFinished)
  }
  signal.onabort = () => end(false)
  worker.onerror = (event) => {
    event.preventDefault()
    end(false)
  }
  worker.onmessage = ({ data }: MessageEvent<RunAnalysis>) => {
    if (data.next) end(true)
    publish(data)
  }
  worker.postMessage(request)
  return promise
}
