import { create } from 'zustand'
import type { MultiTierLoadTestConfig } from '../../../experiments/tiers/loadTest.ts'
import { canStartWorkers, runWorkerTask } from '../../../store/worker/runWorkerTask.ts'
import type { DisplayedRunId } from '../../../ui/page/useDisplayedRunId.ts'
import { type LoadTestProgress, runLoadTestsIncrementally } from './runLoadTests.ts'
import type { loadTestWorkerTask } from './worker.ts'

/** Each run has a group of load tests. `published` is for the examples from the paper "The Tail at Scale". */
export type LoadTestGroupId = DisplayedRunId | 'published'

const NONE: LoadTestProgress = { state: 'stopped', tallies: [] }

export const useLoadTestProgressStore = create<Record<LoadTestGroupId, LoadTestProgress>>(() => ({
  own: NONE,
  published: NONE,
  A: NONE,
  B: NONE,
}))

/** The delay before a load test starts. It avoids restarting the test many times while the user drags a slider. */
const DEBOUNCE_ms = 120
const SLICE_ms = 12
const cancelCallbacks = new Map<LoadTestGroupId, () => void>()

/**
 * Starts load tests, normally in a web worker. Any earlier tests of the same group (`slot`) are stopped and their
 * results are cleared.
 */
export function startLoadTests(slot: LoadTestGroupId, loadTests: readonly MultiTierLoadTestConfig[]): void {
  stopLoadTests(slot)
  useLoadTestProgressStore.setState({ [slot]: { state: 'playing', tallies: [] } })
  schedule(slot, DEBOUNCE_ms, () => {
    if (canStartWorkers) runInWorker(slot, loadTests)
    else runOnMainThread(slot, runLoadTestsIncrementally(loadTests, SLICE_ms))
  })
}

/** Runs a task after a delay, unless the load tests are stopped first. */
function schedule(slot: LoadTestGroupId, delay_ms: number, task: () => void): void {
  const timer = setTimeout(task, delay_ms)
  cancelCallbacks.set(slot, () => clearTimeout(timer))
}

/** Runs the load tests on the main thread, in short time slices. */
function runOnMainThread(slot: LoadTestGroupId, updates: Iterator<LoadTestProgress, undefined>): void {
  const { value } = updates.next()
  if (value === undefined) return
  useLoadTestProgressStore.setState({ [slot]: value })
  schedule(slot, 0, () => runOnMainThread(slot, updates))
}

function runInWorker(slot: LoadTestGroupId, loadTests: readonly MultiTierLoadTestConfig[]): void {
  const worker = new Worker(new URL('./worker.ts', import.meta.url), { type: 'module' })
  const cancel = runWorkerTask<typeof loadTestWorkerTask>(worker, loadTests, {
    onProgress: (progress) => useLoadTestProgressStore.setState({ [slot]: progress }),
    onError: () => stopLoadTests(slot, 'failed'),
  })
  cancelCallbacks.set(slot, cancel)
}

/** Stops the load tests and keeps their results so far. */
export function stopLoadTests(slot: LoadTestGroupId, state: LoadTestProgress['state'] = 'stopped'): void {
  cancelCallbacks.get(slot)?.()
  useLoadTestProgressStore.setState((old) =>
    old[slot].state === 'playing' ? { [slot]: { ...old[slot], state } } : old,
  )
}
