import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus'
import type { ParameterValues } from '../../src/experiments/experiment.ts'
import { validateCliParameters } from '../../src/experiments/parameterValues.ts'
import boundedStalenessExperiment from '../../src/experiments/quorum/pbs.ts'
import { cpu_ns, median, type Ratio } from './measure.ts'

/** The number of replicas N in both loops. W = R = 1. */
const REPLICAS = 3
/** The mean delay of every message, in milliseconds. */
const MEAN_ms = 10

/**
 * Runs the experiment as the page and the command line do, with progress reports, pauses, percentiles and curves. Returns
 * the fraction of fresh gets.
 */
async function experiment(trials: number): Promise<number> {
  const checked = validateCliParameters(boundedStalenessExperiment, {
    n: REPLICAS,
    w: 1,
    r: 1,
    fit: 'exponential',
    trials,
  })
  if ('errors' in checked) throw new Error(JSON.stringify(checked.errors))
  const values: ParameterValues = checked.values
  const { summary } = await boundedStalenessExperiment.run(values, { progress: () => {}, cancelled: () => false })
  return summary.freshAt0 as number
}

/**
 * The baseline: draws as many numbers from the same generator, and stores the same three results per trial in typed
 * arrays. It computes no percentiles and cannot be canceled.
 */
function runBaseline(trials: number): number {
  const random = xoroshiro128plus(1)
  const exponential = () => {
    const high = random.next() & 0x3ffffff
    const low = random.next() & 0x7ffffff
    return -Math.log(1 - (high * 2 ** -26 + low * 2 ** -53)) * MEAN_ms
  }
  const freshAfter = new Float64Array(trials)
  const reads = new Float64Array(trials)
  const writes = new Float64Array(trials)
  const written = new Float64Array(REPLICAS)
  let fresh = 0
  for (let trial = 0; trial < trials; trial++) {
    let put = Number.POSITIVE_INFINITY
    for (let i = 0; i < REPLICAS; i++) {
      const arrives = exponential()
      written[i] = arrives
      put = Math.min(put, arrives + exponential())
    }
    let get = Number.POSITIVE_INFINITY
    let gap = 0
    for (let i = 0; i < REPLICAS; i++) {
      const asked = exponential()
      const answered = asked + exponential()
      if (answered < get) {
        get = answered
        gap = (written[i] as number) - asked
      }
    }
    freshAfter[trial] = Math.max(0, gap - put)
    reads[trial] = get
    writes[trial] = put
    if (gap <= put) fresh++
  }
  return fresh / trials
}

/**
 * Times the experiment and the baseline alternately. Throws if their fractions of fresh gets differ by more than chance
 * allows.
 */
export async function comparePbs(trials: number, rounds = 5): Promise<Ratio> {
  const pairs: { yardstick: number; subject: number }[] = []
  // The first round is a warm-up and does not count.
  for (let round = 0; round <= rounds; round++) {
    const start = cpu_ns() / 1e6
    const expected = runBaseline(trials)
    const between = cpu_ns() / 1e6
    const found = await experiment(trials)
    const end = cpu_ns() / 1e6
    if (Math.abs(found - expected) > 5 / Math.sqrt(trials)) {
      throw new Error(`${found} of the gets are fresh in the experiment, ${expected} without it`)
    }
    if (round > 0) pairs.push({ yardstick: between - start, subject: end - between })
  }
  const nanoseconds = (milliseconds: readonly number[]) => (median(milliseconds) * 1e6) / trials
  return {
    yardstick_ns: nanoseconds(pairs.map((pair) => pair.yardstick)),
    subject_ns: nanoseconds(pairs.map((pair) => pair.subject)),
    ratio: median(pairs.map((pair) => pair.subject / pair.yardstick)),
  }
}
