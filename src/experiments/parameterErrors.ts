import { createExpectedGotError } from '../engine/scenario/createExpectedGotError.ts'
import type { ParameterValidationError } from './experiment.ts'

/**
 * Returns an error if a value is greater than `max`, rounded down. `context` follows that limit in the message, as in
 * "at most 500 with 3 replicas".
 */
export function validateParameterAtMost(
  path: string,
  value: number,
  max: number,
  context: string,
): ParameterValidationError[] {
  return value > max ? [valueAboveLimitError(path, `${Math.floor(max)} ${context}`, value)] : []
}

/**
 * Returns the error for a value that is too large. `limit` is the text that follows "at most" in the message, such as
 * `500 with 3 replicas`.
 */
export function valueAboveLimitError(path: string, limit: string, got: unknown): ParameterValidationError {
  return { ...createExpectedGotError(path, `at most ${limit}`, got), requirement: { kind: 'maximum', limit } }
}

/** Returns the error for a value that is greater than `max`, the value of another parameter. */
export function exceedsOtherParameterError(
  path: string,
  max: number,
  parameter: string,
  got: unknown,
): ParameterValidationError {
  return {
    ...createExpectedGotError(path, `at most ${max} (the value of ${parameter})`, got),
    requirement: { kind: 'maximumParameter', max, parameter },
  }
}

export function invalidParameterValueError(path: string, expected: string, got: unknown): ParameterValidationError {
  return { ...createExpectedGotError(path, expected, got), requirement: { kind: 'other', expected } }
}
