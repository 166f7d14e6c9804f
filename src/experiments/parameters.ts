import type { ExperimentParameter } from './experiment.ts'

export const SEED_PARAMETER: ExperimentParameter = {
  kind: 'number',
  name: 'seed',
  meaning: 'Seed of the random number generator. The same seed gives the same result.',
  default: 1,
  min: 0,
  max: 2 ** 31,
  integer: true,
}

/** Defines a parameter that accepts only integers. */
export function integerParameter(
  name: string,
  meaning: string,
  defaultValue: number,
  max: number,
  min = 1,
): ExperimentParameter {
  return { kind: 'number', name, meaning, default: defaultValue, min, max, integer: true }
}

/** Defines a numeric parameter that also accepts fractions. */
export function decimalParameter(
  name: string,
  meaning: string,
  defaultValue: number,
  max: number,
  min = 0,
): ExperimentParameter {
  return { kind: 'number', name, meaning, default: defaultValue, min, max }
}
