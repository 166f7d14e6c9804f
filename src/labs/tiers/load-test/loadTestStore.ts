import { use } from 'react'
import { create } from 'zustand'
import type { MultiTierLoadTestConfig } from '../../../experiments/tiers/loadTest.ts'
import { type ComparedRunLetter, ComparedRunLetterContext } from '../../../store/compareSide.ts'
import { isEmbedded } from '../../../store/embedded.ts'
import { runWorkerTask } from '../../../store/worker/runWorkerTask.ts'
import { type LoadTestProgress, runLoadTestsIncrementally } from './runLoadTests.ts'
import type { loadTestWorkerTask } from './worker.ts'

/**
 * Identifies a group of load tests. `own` is for the open run, and `published` is for the examples from the paper "The
 * Tail at Scale". `A` and `B` are for the two sides of a comparison.
 */
export type LoadTestGroupId = 'own' | 'published' | ComparedRunLetter

/** Returns the id of the group of load tests that the calling component's figure shows. */
export const useLoadTestGroupId = (): LoadTestGroupId => use(ComparedRunLetterContext) ?? 'own'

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
    if (isEmbedded) runOnMainThread(slot, runLoadTestsIncrementally(loadTests, SLICE_ms))
    else runInWorker(slot, loadTests)
  })
}

/** Runs a task after a delay, unless the load tests are stopped first. */
function schedule(slot: LoadTestGroupId, delay_ms: number, task: () => void): void {
  const timer = setTimeout(task, delay_ms)
  cancelCallbacks.set(slot, () => clearTimeout(timer))
}

/**
 * Runs the load tests on the main thread, in short time slices. Embedded pages use this, because a page exported as a
 * single HTML file has no separate script for a web worker.
 */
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
