import type { ProblemType } from '../../src/experiments/problems/problem.ts'
import { createBaselineHoldLoop } from './baseline.ts'
import { compareWithBaseline, cpu_ns } from './measure.ts'

/** The baseline for one problem is this many events of the baseline loop. */
export const BASELINE_EVENTS_PER_PROBLEM = 10_000
const SEEDS = 200

/** Times generating and drawing a problem. A generator retries dull instances, so some seeds take longer than others. */
export async function measureProblemGeneration(type: ProblemType) {
  const generate = await type.load()
  let slowest_ms = 0
  for (let seed = 0; seed < SEEDS; seed++) {
    // The faster of two runs leaves out compilation and most garbage collection.
    const times_ms = [0, 1].map(() => {
      const start_ns = cpu_ns()
      generate(seed).draw()
      return (cpu_ns() - start_ns) / 1e6
    })
    slowest_ms = Math.max(slowest_ms, Math.min(...times_ms))
  }
  const baseline = createBaselineHoldLoop(1000)
  let seed = 0
  const { ratio, subject_ns } = compareWithBaseline(
    (problems) => baseline(problems * BASELINE_EVENTS_PER_PROBLEM),
    (problems) => {
      for (let done = 0; done < problems; done++) generate(seed++).draw()
    },
    20,
  )
  return { ratio, mean_ms: subject_ns / 1e6, slowest_ms }
}
