import type { Scenario } from '../../engine/scenario/scenario.ts'
import { showInfoNotice, useNotices } from '../notices.ts'
import { runWorkerTask } from '../worker/runWorkerTask.ts'
import type { userFunctionsWorkerTask } from './worker.ts'

/** A notice with a Cancel button appears if the worker has not finished after this time. */
const NOTICE_DELAY_ms = 700

/** Returns undefined if the browser does not allow the page to start a worker, as in an exported HTML file. */
function startWorker(): Worker | undefined {
  try {
    return new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  } catch {
    return undefined
  }
}

/**
 * Runs the user's functions (such as map and reduce) in a worker and resolves with their results. Resolves with
 * undefined after an abort, or if no worker can start.
 *
 * Rejects if the worker crashes. The caller must not retry on the main thread, because the functions could crash the
 * page too.
 */
export async function runUserFunctionsInWorker(scenario: Scenario, controller: AbortController): Promise<unknown> {
  if (controller.signal.aborted) return undefined
  const worker = startWorker()
  if (worker === undefined) return undefined
  let noticeId: number | undefined
  const timer = setTimeout(() => {
    noticeId = showInfoNotice(
      'Running the job’s functions…',
      ['The run will appear when the map and reduce functions finish, or when they use too much time or memory.'],
      { action: { label: 'Cancel', run: () => controller.abort() } },
    )
  }, NOTICE_DELAY_ms)
  try {
    return await new Promise((resolve, reject) => {
      controller.signal.addEventListener('abort', () => resolve(undefined))
      runWorkerTask<typeof userFunctionsWorkerTask>(worker, scenario, {
        onResult: resolve,
        onError: (message) =>
          message === undefined
            ? resolve(undefined)
            : reject(new Error(`Could not run the job’s functions: ${message}`)),
      })
    })
  } finally {
    worker.terminate()
    clearTimeout(timer)
    if (noticeId !== undefined) useNotices.getState().dismiss(noticeId)
  }
}
