/** The mean; NaN of nothing. */
export function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length
}

/** The variance of what a sample was drawn from, by the sample; 0 of a single value, which says nothing of it. */
export function variance(values: readonly number[]): number {
  const middle = mean(values)
  const squares = values.reduce((sum, value) => sum + (value - middle) ** 2, 0)
  return squares / Math.max(1, values.length - 1)
}

/** The value that a share of all values does not exceed (nearest rank). `sorted` is ascending and not empty. */
export function percentile(sorted: readonly number[], share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] as number
}

export function ascending(values: readonly number[]): number[] {
  return [...values].sort((a, b) => a - b)
}

/**
 * The share of the values that do not exceed x, as a curve from 0 on: a point for each value. It stays at 1 up to `to`, so
 * that it ends beside what others measured.
 */
export function shareWithin(values: readonly number[], to: number): [number, number][] {
  const done = ascending(values).map((value, i): [number, number] => [value, (i + 1) / values.length])
  return [[0, 0], ...done, ...((done.at(-1)?.[0] ?? to) < to ? [[to, 1] as [number, number]] : [])]
}

/** How often each whole number occurs, as shares of all: points in the order of the numbers. */
export function distribution(values: readonly number[]): [number, number][] {
  const counts = new Map<number, number>()
  for (const value of values) counts.set(value, (counts.get(value) ?? 0) + 1)
  return [...counts].sort(([a], [b]) => a - b).map(([value, count]) => [value, count / values.length])
}

/** The Wilson interval, with 95 % confidence, of the chance of what happened `hits` times in `trials`. */
export function interval95(hits: number, trials: number): readonly [low: number, high: number] {
  const z = 1.959964
  const share = hits / trials
  const middle = share + (z * z) / (2 * trials)
  const reach = z * Math.sqrt((share * (1 - share)) / trials + (z * z) / (4 * trials * trials))
  const whole = 1 + (z * z) / trials
  // Rounding may leave the ends of nothing and of all a little beside 0 and 1.
  return [hits === 0 ? 0 : (middle - reach) / whole, hits === trials ? 1 : Math.min(1, (middle + reach) / whole)]
}
