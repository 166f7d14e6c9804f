import { afterEach, expect, test, vi } from 'vitest'
import { runWorkerTask } from '../../../src/store/worker/runWorkerTask.ts'
import { serveWorkerTask } from '../../../src/store/worker/serveWorkerTask.ts'

afterEach(() => void vi.unstubAllGlobals())

function halve(value: number, reportProgress: (share: number) => void): number {
  reportProgress(0.5)
  if (value % 2 === 1) throw new Error('odd')
  return value / 2
}

/** Connects both sides of the helper on this thread, and resolves with everything that the page observed. */
function runHalve(value: number): Promise<readonly string[]> {
  const events: string[] = []
  const postTo = (target: EventTarget) => (data: unknown) => target.dispatchEvent(new MessageEvent('message', { data }))
  const [scope, worker] = [new EventTarget(), new EventTarget()]
  Object.assign(worker, { postMessage: postTo(scope), terminate: () => events.push('terminated') })
  vi.stubGlobal('self', Object.assign(scope, { postMessage: postTo(worker) }))
  vi.stubGlobal('reportError', ({ message }: Error) =>
    worker.dispatchEvent(Object.assign(new Event('error'), { message })),
  )
  serveWorkerTask(halve)
  return new Promise((resolve) => {
    runWorkerTask<typeof halve>(worker as Worker, value, {
      onProgress: (share) => events.push(`progress ${share}`),
      onResult: (result) => resolve([...events, `result ${result}`]),
      onError: (message) => resolve([...events, `error ${message}`]),
    })
  })
}

test('a task reports its progress and its result, and its worker is terminated', async () => {
  expect(await runHalve(8)).toEqual(['progress 0.5', 'terminated', 'result 4'])
})

test('a task that throws reports the error, and its worker is terminated', async () => {
  expect(await runHalve(7)).toEqual(['progress 0.5', 'terminated', 'error odd'])
})
