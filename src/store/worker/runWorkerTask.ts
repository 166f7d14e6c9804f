import { isEmbedded } from '../embedded.ts'
import type { WorkerTaskMessage } from './serveWorkerTask.ts'

/** An embedded page may be a single exported HTML file, which has no separate script for a worker. */
export const canStartWorkers = !isEmbedded && typeof Worker === 'function'

/** The function that a worker passes to `serveWorkerTask`. The page imports only its type. */
export type WebWorkerTask = (request: never, reportProgress: (progress: unknown) => void) => unknown

type ResultOf<Task extends WebWorkerTask> = Awaited<ReturnType<Task>>
type ProgressOf<Task extends WebWorkerTask> = Parameters<Task>[1] extends (progress: infer P) => void ? P : never

export interface WorkerTaskListeners<Task extends WebWorkerTask> {
  onProgress?(progress: ProgressOf<Task>): void
  onResult?(result: ResultOf<Task>): void
  /** `message` is undefined if the worker's script could not be loaded. */
  onError?(message: string | undefined): void
}

/**
 * Sends one request to a worker that calls `serveWorkerTask`, and terminates the worker after its result or error. The
 * caller must create the worker, because Vite bundles a worker's script only if its URL appears directly in `new
 * Worker(…)`.
 *
 * @returns a function that cancels the task. It terminates the worker, because a busy worker would not read a cancel
 * message.
 */
export function runWorkerTask<Task extends WebWorkerTask>(
  worker: Worker,
  request: Parameters<Task>[0],
  { onProgress, onResult, onError }: WorkerTaskListeners<Task>,
): () => void {
  listenToWorker<WorkerTaskMessage<ResultOf<Task>, ProgressOf<Task>>>(
    worker,
    (message) => {
      if ('progress' in message) return onProgress?.(message.progress)
      worker.terminate()
      onResult?.(message.result)
    },
    (message) => {
      worker.terminate()
      onError?.(message)
    },
  )
  worker.postMessage(request)
  return () => worker.terminate()
}

/**
 * Receives the messages and errors of a worker. Use it directly for a worker that takes more than one request.
 *
 * @param onError receives undefined if the worker's script could not be loaded.
 */
export function listenToWorker<Message>(
  worker: Worker,
  onMessage: (message: Message) => void,
  onError: (message: string | undefined) => void,
): void {
  worker.addEventListener('message', ({ data }) => onMessage(data))
  worker.addEventListener('error', (event) => {
    event.preventDefault()
    onError(event.message)
  })
}
