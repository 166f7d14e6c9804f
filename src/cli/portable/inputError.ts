import { formatErrorLines, type ValidationError } from '../../engine/scenario/validationError.ts'

/** Thrown for invalid input, before anything has been written to standard output. */
export class InputError extends Error {
  readonly faults: readonly ValidationError[]

  constructor(faults: readonly ValidationError[]) {
    super(formatErrorLines(faults).join('\n'))
    this.faults = faults.map(({ path, text }) => ({ path, text }))
  }
}
