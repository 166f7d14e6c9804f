import type { Parameter } from './experiment.ts'

export const SEED: Parameter = {
  kind: 'number',
  name: 'seed',
  meaning: 'Seed of the random number generator. The same seed gives the same result.',
  default: 1,
  min: 0,
  max: 2 ** 31,
  integer: true,
}

/** Defines a parameter that accepts only integers. */
export function count(name: string, meaning: string, standard: number, max: number, min = 1): Parameter {
  return { kind: 'number', name, meaning, default: standard, min, max, integer: true }
}

/** Defines a numeric parameter that also accepts fractions. */
export function amount(name: string, meaning: string, standard: number, max: number, min = 0): Parameter {
  return { kind: 'number', name, meaning, default: standard, min, max }
}
