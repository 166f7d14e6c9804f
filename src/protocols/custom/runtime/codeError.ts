/** Lines and columns start at 1. */
export interface ProtocolCodePosition {
  readonly line: number | null
  readonly column: number | null
}

/** The user's protocol is invalid, threw an exception or exceeded a limit. This is bad input, not a bug of ours. */
export class ProtocolCodeError extends Error implements ProtocolCodePosition {
  /** The message without the line number, for an editor that marks the line itself. */
  readonly reason: string
  readonly line: number | null
  readonly column: number | null

  constructor(reason: string, { line = null, column = null }: Partial<ProtocolCodePosition> = {}) {
    super(line === null ? reason : `${reason} (line ${line})`)
    this.reason = reason
    this.line = line
    this.column = column
  }
}
