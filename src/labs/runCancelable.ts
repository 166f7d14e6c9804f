import { ExperimentCanceledError } from '../experiments/experiment.ts'

/**
 * Starts asynchronous work in a React effect, and returns the cleanup function for that effect. After the cleanup has
 * run, `isCanceled` returns true. `work` can then stop by returning or by throwing `ExperimentCanceledError`, which is
 * ignored.
 */
export function runCancelable(work: (isCanceled: () => boolean) => Promise<void>): () => void {
  let isCanceled = false
  work(() => isCanceled).catch((error: unknown) => {
    if (!(error instanceof ExperimentCanceledError)) throw error
  })
  return () => {
    isCanceled = true
  }
}
