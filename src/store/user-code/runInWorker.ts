import type { UserCodeRunner } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { showInfoNotice, useNotices } from '../notices.ts'
import { runWorkerTask } from '../worker/runWorkerTask.ts'
import type { precomputeUserFunctionsTask } from './worker.ts'

/** A notice with a Cancel button appears if the worker has not finished after this time. */
const NOTICE_DELAY_ms = 700

/** Returns undefined if the browser does not allow the page to start a worker. */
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
export async function runUserFunctionsInWorker(
  scenario: Scenario,
  userCode: UserCodeRunner,
  controller: AbortController,
  onProgress?: (text: string) => void,
): Promise<unknown> {
  if (controller.signal.aborted) return undefined
  const worker = startWorker()
  if (worker === undefined) return undefined
  let noticeId: number | undefined
  let progress: string[] = []
  const showNotice = () => {
    const lines = ['The run will appear when the code finishes, or when it uses too much time or memory.', ...progress]
    // Update the existing notice. A new notice would replace the Cancel button, perhaps in the middle of a click.
    if (noticeId !== undefined)
      return useNotices.setState(({ notices }) => ({
        notices: notices.map((notice) => (notice.id === noticeId ? { ...notice, lines } : notice)),
      }))
    const action = { label: 'Cancel', run: () => controller.abort() }
    noticeId = showInfoNotice(`Running ${userCode.codeName}…`, lines, { action, isPersistent: true })
  }
  const timer = onProgress ? undefined : setTimeout(showNotice, NOTICE_DELAY_ms)
  try {
    return await new Promise((resolve, reject) => {
      controller.signal.addEventListener('abort', () => resolve(undefined))
      runWorkerTask<typeof precomputeUserFunctionsTask>(worker, scenario, {
        onProgress({ text, results }) {
          userCode.adopt(scenario, results, true)
          progress = [text]
          onProgress?.(text)
          if (noticeId !== undefined) showNotice()
        },
        onResult: resolve,
        onError: (message) =>
          message === undefined
            ? resolve(undefined)
            : reject(new Error(`Could not run ${userCode.codeName}: ${message}`)),
      })
    })
  } finally {
    worker.terminate()
    clearTimeout(timer)
    if (noticeId !== undefined) useNotices.getState().dismiss(noticeId)
  }
}
