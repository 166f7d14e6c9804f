/**
 * The step size of the numerical integration, measured in ln x. With this step size, the integration error is far below
 * 1e-9.
 */
const STEP = 0.01

/**
 * The shortest and the longest distance along x over which a function changes noticeably. For example, both are 5 for
 * exp(−x / 5). `integrateToInfinity` uses them to choose its range of x.
 */
export interface IntegrandLengthScales {
  readonly shortest: number
  readonly longest: number
}

/**
 * Integrates f from 0 to infinity with the trapezoidal rule. The sample points are evenly spaced in ln x, so `shortest`
 * and `longest` may differ by many orders of magnitude. f must be smooth, and must fall toward 0 at least as fast as
 * exp(−x / longest).
 */
export function integrateToInfinity(f: (x: number) => number, { shortest, longest }: IntegrandLengthScales): number {
  const from = Math.log(shortest * 1e-12)
  const steps = Math.ceil((Math.log(longest * 800) - from) / STEP)
  let sum = 0
  for (let i = 0; i <= steps; i++) {
    const x = Math.exp(from + i * STEP)
    sum += f(x) * x
  }
  return sum * STEP
}
