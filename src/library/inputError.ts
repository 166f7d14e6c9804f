import { formatErrorLines, type ValidationError } from '../engine/scenario/createExpectedGotError.ts'

/** Thrown for invalid input, before anything has been written to standard output. */
export class InputError extends Error {
  readonly faults: readonly ValidationError[]
  /** A scenario that reproduces the error. Present only if the model checker found an error in the user's protocol. */
  declare readonly counterexample?: object

  constructor(errors: readonly ValidationError[], options?: ErrorOptions) {
    super(formatErrorLines(errors).join('\n'), options)
    this.faults = errors.map(({ path, text }) => ({ path, text }))
    const cause = options?.cause
    if (cause instanceof Error && 'counterexample' in cause) this.counterexample = cause.counterexample as object
  }
}

export function throwIfInputIsInvalid(errors: readonly ValidationError[]): void {
  if (errors.length > 0) throw new InputError(errors)
}
