import type { TiersLoadTestConfig } from '../../../experiments/tiers/loadTest.ts'
import { runLoadTestsInSlices } from './runLoadTests.ts'

const REPORT_INTERVAL_ms = 250

self.addEventListener('message', ({ data }: MessageEvent<readonly TiersLoadTestConfig[]>) => {
  for (const progress of runLoadTestsInSlices(data, REPORT_INTERVAL_ms)) self.postMessage(progress)
})
