import { UserCodeError } from '../scenario/userCodeError.ts'
import type { ModelCheckTrace } from './modelCheckResult.ts'

/** The user's code has failed during a search. The last transition of the trace causes the error. */
export class UserCodeErrorDuringModelCheck<M = unknown, T = unknown> extends UserCodeError {
  readonly trace: ModelCheckTrace<M, T>

  constructor(error: UserCodeError, trace: ModelCheckTrace<M, T>) {
    super(error.reason, error)
    this.trace = trace
  }
}

/** A `UserCodeErrorDuringModelCheck` whose trace has been converted for the command line and the library. */
export class UserCodeErrorWithCounterexample extends UserCodeError {
  /** The steps that lead to the error, one sentence each. The nodes' startup steps are omitted. */
  readonly steps: readonly string[]
  /** The run as a scenario document. */
  readonly counterexample: object

  constructor(error: UserCodeError, steps: readonly string[], counterexample: object) {
    super(error.reason, error)
    this.steps = steps
    this.counterexample = counterexample
  }
}
