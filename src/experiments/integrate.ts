/** The step size in ln x. The error shrinks exponentially with the step size, and is far below 1e-9 at this value. */
const STEP = 0.01

/** The shortest and the longest scale on which an integrand varies. They determine the range of integration. */
export interface IntegrationScaleRange {
  readonly shortest: number
  readonly longest: number
}

/**
 * Integrates f from 0 to infinity with the trapezoidal rule in ln x. The function must be smooth and must decay at
 * least as fast as exp(−x / longest). The two scales may differ widely.
 */
export function integrateToInfinity(f: (x: number) => number, { shortest, longest }: IntegrationScaleRange): number {
  const from = Math.log(shortest * 1e-12)
  const steps = Math.ceil((Math.log(longest * 800) - from) / STEP)
  let sum = 0
  for (let i = 0; i <= steps; i++) {
    const x = Math.exp(from + i * STEP)
    sum += f(x) * x
  }
  return sum * STEP
}
