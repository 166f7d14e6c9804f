import type { MultiTierLoadTestConfig } from '../../../experiments/tiers/loadTest.ts'
import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'
import { type LoadTestProgress, runLoadTestsIncrementally } from './runLoadTests.ts'

const REPORT_INTERVAL_ms = 250

/** Runs the load tests. The last progress report contains the final tallies. */
export function loadTestWorkerTask(
  loadTests: readonly MultiTierLoadTestConfig[],
  report: (progress: LoadTestProgress) => void,
) {
  for (const progress of runLoadTestsIncrementally(loadTests, REPORT_INTERVAL_ms)) report(progress)
}

serveWorkerTask(loadTestWorkerTask)
