/** Returns the CPU time that this process has used so far, in nanoseconds. Other processes do not affect it. */
export function cpu_ns(): number {
  const { user, system } = process.cpuUsage()
  return 1000 * (user + system)
}

/** CPU time has a resolution of up to a few milliseconds, so shorter work is repeated until it has taken this long. */
const MIN_MEASUREMENT_ns = 30e6

/** Returns the CPU time per event of `work(events)`, in nanoseconds. */
export function measureCpuPerEvent(work: (events: number) => void, events: number): number {
  const start = cpu_ns()
  let done = 0
  do {
    work(events)
    done += events
  } while (cpu_ns() - start < MIN_MEASUREMENT_ns)
  return (cpu_ns() - start) / done
}

/** Returns the median. For an even number of values, returns the upper of the two middle values. */
export function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1] as number
}

/**
 * The nanoseconds per event of the measured code (`subject_ns`) and of the baseline (`yardstick_ns`), and their ratio.
 */
export interface Ratio {
  readonly yardstick_ns: number
  readonly subject_ns: number
  readonly ratio: number
}

/**
 * Times the measured code and the baseline alternately, so that a slowdown of the machine affects both. Returns the
 * median times and the median of the rounds' ratios.
 */
export function compareWithBaseline(
  yardstick: (events: number) => void,
  subject: (events: number) => void,
  events: number,
  rounds = 7,
): Ratio {
  const pairs: { yardstick: number; subject: number }[] = []
  // The first round is a warm-up and does not count.
  for (let round = 0; round <= rounds; round++) {
    const pair = { yardstick: measureCpuPerEvent(yardstick, events), subject: measureCpuPerEvent(subject, events) }
    if (round > 0) pairs.push(pair)
  }
  return {
    yardstick_ns: median(pairs.map((pair) => pair.yardstick)),
    subject_ns: median(pairs.map((pair) => pair.subject)),
    ratio: median(pairs.map((pair) => pair.subject / pair.yardstick)),
  }
}

/** Returns the heap bytes in use after a garbage collection. Needs `--expose-gc`. */
export function heapUsed(): number {
  if (globalThis.gc === undefined) throw new Error('Run this with node --expose-gc')
  globalThis.gc()
  globalThis.gc()
  return process.memoryUsage().heapUsed
}

/** Stores a result for the option `--json`, and prints its text. */
export type NoteFigure = (figure: Record<string, unknown>, text: string) => void
