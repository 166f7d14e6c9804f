import type { TiersLoadTestConfig } from '../../../experiments/tiers/loadTest.ts'
import { serveWorkerTask } from '../../../store/worker/serveWorkerTask.ts'
import { type LoadTestProgress, runLoadTestsInSlices } from './runLoadTests.ts'

const REPORT_INTERVAL_ms = 250

/** Runs the load tests. The last progress report contains the final tallies. */
export function loadTestWorkerTask(
  loadTests: readonly TiersLoadTestConfig[],
  report: (progress: LoadTestProgress) => void,
) {
  for (const progress of runLoadTestsInSlices(loadTests, REPORT_INTERVAL_ms)) report(progress)
}

serveWorkerTask(loadTestWorkerTask)
