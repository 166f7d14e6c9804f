import { validationError } from '../engine/scenario/fault.ts'
import type { ParameterFault } from './experiment.ts'

/** @param limit the maximum with its reason, such as `500 with 3 replicas`. */
export function aboveLimit(path: string, limit: string, got: unknown): ParameterFault {
  return { ...validationError(path, `at most ${limit}`, got), requirement: { kind: 'maximum', limit } }
}

/** Returns the error for a value that is greater than `max`, the value of another parameter. */
export function aboveParameter(path: string, max: number, parameter: string, got: unknown): ParameterFault {
  return {
    ...validationError(path, `at most ${max} (the value of ${parameter})`, got),
    requirement: { kind: 'maximumParameter', max, parameter },
  }
}

export function unmetRequirement(path: string, expected: string, got: unknown): ParameterFault {
  return { ...validationError(path, expected, got), requirement: { kind: 'other', expected } }
}
