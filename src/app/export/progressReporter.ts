/** Lets a long task report its progress and be canceled. */
export interface ProgressReporter {
  /** Reports the completed fraction (0 to 1) and yields to the browser. Throws if the task was canceled. */
  report: (fraction: number) => Promise<void>
}

/** Creates a reporter that cancels its task when `signal` is aborted. */
export function createProgressReporter(signal: AbortSignal, onProgress: (fraction: number) => void): ProgressReporter {
  return {
    async report(fraction) {
      onProgress(fraction)
      await new Promise((resolve) => {
        setTimeout(resolve)
      })
      signal.throwIfAborted()
    },
  }
}
