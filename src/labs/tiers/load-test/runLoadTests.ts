import {
  type MultiTierLoadTestConfig,
  type MultiTierLoadTestStats,
  startMultiTierLoadTest,
} from '../../../experiments/tiers/loadTest.ts'

export interface LoadTestProgress {
  readonly state: 'stopped' | 'playing' | 'done' | 'failed'
  readonly tallies: readonly MultiTierLoadTestStats[]
}

/** Runs several load tests together, and yields their results so far after each slice of real time. */
export function* runLoadTestsIncrementally(
  loadTests: readonly MultiTierLoadTestConfig[],
  slice_ms: number,
): Generator<LoadTestProgress, undefined> {
  const running = loadTests.map(startMultiTierLoadTest)
  const tallies = () => running.map((item) => item.tally())
  let lastReportTime = performance.now()
  while (running.filter((item) => item.next()).length > 0) {
    if (performance.now() - lastReportTime < slice_ms) continue
    yield { state: 'playing', tallies: tallies() }
    lastReportTime = performance.now()
  }
  yield { state: 'done', tallies: tallies() }
}
