/** An error that the editor shows below one of the job's files. */
export class PythonScriptError extends Error {
  readonly file: string
  readonly line: number | null
  /** Further sentences, such as advice or the input line. */
  readonly details: readonly string[]

  constructor(message: string, file: string, line: number | null, details: readonly string[] = []) {
    super(message)
    this.file = file
    this.line = line
    this.details = details
  }
}
