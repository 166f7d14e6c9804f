// The limits of one Python session. docs/python.md lists the values.

/** The total time of all calls. Downloading and starting Python do not count. */
export const PYTHON_TIME_LIMIT_SECONDS = 20
/** Applies to the interpreter's memory, and separately to all data that is written to its files. */
export const PYTHON_MEMORY_LIMIT_MB = 512
/** Applies to the result of each call, and separately to all text on the real `stdout` and `stderr`. */
export const PYTHON_OUTPUT_LIMIT_MB = 32

export const PYTHON_MISSING_MESSAGE =
  'This HTML file does not include Python, so it cannot run Python code. Use JavaScript, or run your code on a Clusterscope website.'
