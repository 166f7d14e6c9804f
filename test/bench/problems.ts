import type { ProblemType } from '../../src/problems/problem.ts'
import { createBaselineHoldLoop } from './baseline.ts'
import { compareWithBaseline, cpu_ns } from './measure.ts'

/** The baseline for one problem is this many events of the baseline loop. */
export const BASELINE_EVENTS_PER_PROBLEM = 10_000
const SEEDS = 200

/** Times generating and drawing a problem. A generator retries dull instances, so some seeds take longer than others. */
export async function measureProblemGeneration(type: ProblemType) {
  const generate = await type.load()
  const timeEverySeed = () =>
    Array.from({ length: SEEDS }, (_, seed) => {
      const start_ns = cpu_ns()
      generate(seed).draw()
      return (cpu_ns() - start_ns) / 1e6
    })
  // The faster of two passes leaves out compilation and most garbage collection. Repeating a seed at once would instead
  // measure the sandbox's cache.
  const [first, second] = [timeEverySeed(), timeEverySeed()]
  const slowest_ms = Math.max(...first.map((time_ms, seed) => Math.min(time_ms, second[seed])))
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
