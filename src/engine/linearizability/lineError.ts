import { type ValidationError, withSpellingSuggestions } from '../scenario/createExpectedGotError.ts'
import { ascendingBy } from '../text/collections.ts'

/** A validation error in one line of a history. Its `path` is the field within that line, or empty. */
export interface LineValidationError extends ValidationError {
  readonly line: number
}

/** Sorts validation errors by line, and puts the line number in front of each path. */
export function addLineNumbersToErrorPaths(errors: readonly LineValidationError[]): ValidationError[] {
  const located = errors.toSorted(ascendingBy('line')).map(({ line, path, text, spelling }) => ({
    path: path === '' ? `line ${line}` : `line ${line}: ${path}`,
    text,
    ...(spelling && { spelling }),
  }))
  return withSpellingSuggestions(located)
}
