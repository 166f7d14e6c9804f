import { useEffect, useEffectEvent } from 'react'
import { runWorkerTask, type WebWorkerTask, type WorkerTaskListeners } from '../../store/worker/runWorkerTask.ts'

/**
 * Runs a task in a new worker whenever `request` changes identity. The task is canceled when the request changes or
 * becomes undefined, and when the component unmounts.
 *
 * @param debounce_ms how long the request must stay unchanged before the worker starts.
 */
export function useWorkerTask<Task extends WebWorkerTask>(
  createWorker: () => Worker,
  request: Parameters<Task>[0] | undefined,
  listeners: WorkerTaskListeners<Task>,
  debounce_ms = 0,
): void {
  const start = useEffectEvent((request: Parameters<Task>[0]) =>
    runWorkerTask<Task>(createWorker(), request, listeners),
  )
  useEffect(() => {
    if (request === undefined) return
    if (debounce_ms === 0) return start(request)
    let cancel = () => clearTimeout(timer)
    const timer = setTimeout(() => {
      cancel = start(request)
    }, debounce_ms)
    return () => cancel()
  }, [request, debounce_ms])
}
