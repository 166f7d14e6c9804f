import { analyzeRun } from '../../narration/causes/analyzeRun.ts'
import type { RunAnalysis } from '../../narration/causes/runAnalysis.ts'
import { whenAnimationEnds } from '../player/stepAnimation.ts'
import { SLICE_ms, yieldThen } from './recordInSlices.ts'

/** Analyzes a run in short time slices, on a page that has no worker. Calls `publish` with each version. */
export async function analyzeInSlices(
  input: Parameters<typeof analyzeRun>,
  publish: (analysis: RunAnalysis) => void,
  signal: AbortSignal,
): Promise<void> {
  let end = 0
  for (const analysis of analyzeRun(...input)) {
    if (analysis) publish(analysis)
    if (analysis?.next) return
    if (performance.now() < end && !analysis) continue
    await whenAnimationEnds()
    await new Promise<void>(yieldThen)
    if (signal.aborted) return
    end = performance.now() + SLICE_ms
  }
}
