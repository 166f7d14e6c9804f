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

/** A number of things, as a parameter. */
export function count(name: string, meaning: string, standard: number, max: number, min = 1): Parameter {
  return { kind: 'number', name, meaning, default: standard, min, max, integer: true }
}

/** A number that need not be whole, as a parameter. */
export function amount(name: string, meaning: string, standard: number, max: number, min = 0): Parameter {
  return { kind: 'number', name, meaning, default: standard, min, max }
}
