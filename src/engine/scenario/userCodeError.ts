/** Lines and columns start at 1. */
export interface UserCodePosition {
  readonly line: number | null
  readonly column: number | null
}

/** The user's code is invalid, threw an exception or exceeded a limit. This is bad input, not a bug of ours. */
export class UserCodeError extends Error implements UserCodePosition {
  /** The message without the line number, for an editor that marks the line itself. */
  readonly reason: string
  readonly line: number | null
  readonly column: number | null

  constructor(reason: string, { line = null, column = null }: Partial<UserCodePosition> = {}) {
    super(line === null ? reason : `${reason} (line ${line})`)
    this.reason = reason
    this.line = line
    this.column = column
  }
}

/** Returns the result of `work`, or the `UserCodeError` that it throws. */
export function catchUserCodeError<T>(work: () => T): T | UserCodeError {
  try {
    return work()
  } catch (error) {
    if (error instanceof UserCodeError) return error
    throw error
  }
}
