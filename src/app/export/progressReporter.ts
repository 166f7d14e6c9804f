/** Lets a long task report its progress and be canceled. */
export interface ProgressReporter {
  /** Reports the completed fraction (0 to 1) and yields to the browser. Throws if the task was canceled. */
  report: (fraction: number) => Promise<void>
  /** Waits for a slow part of the task, but throws as soon as the task is canceled. */
  unlessCanceled: <Result>(work: Promise<Result>) => Promise<Result>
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
    unlessCanceled: (work) =>
      new Promise((resolve, reject) => {
        const cancel = () => reject(signal.reason)
        if (signal.aborted) cancel()
        signal.addEventListener('abort', cancel)
        void work.then(resolve, reject).finally(() => signal.removeEventListener('abort', cancel))
      }),
  }
}
