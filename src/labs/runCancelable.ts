import { ExperimentCanceledError } from '../experiments/experiment.ts'

/**
 * Starts the asynchronous work of an effect, and returns the effect's cleanup function. After the cleanup, `isCanceled`
 * returns true. The work may then return, or throw `ExperimentCanceledError`.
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
