import type { RunResultSnapshot } from '../../../engine/run/resultSnapshot.ts'
import { scanVsSeekBreakEvenPercent, sequentialScanSeconds, totalRandomAccessSeconds } from './accessTimes.ts'
import { databaseWorkloadUrlCodec } from './urlState.ts'

/** Computes the results of the page "Sequential vs. random access" for a URL state. */
export async function computeSequentialAccessPageResults(urlState: string): Promise<RunResultSnapshot> {
  const update = databaseWorkloadUrlCodec.read(urlState)
  return {
    bytes: update.records * update.bytes,
    percent: update.percent,
    seeking_days: totalRandomAccessSeconds(update) / 86_400,
    scanning_hours: sequentialScanSeconds(update) / 3600,
    turning_percent: scanVsSeekBreakEvenPercent(update),
  }
}
