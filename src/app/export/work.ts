/** Lets a long task report its progress and be canceled. */
export interface Work {
  /** Reports the completed fraction (0 to 1) and yields to the browser. Throws if the task was canceled. */
  report: (share: number) => Promise<void>
}

/** Creates a reporter that cancels its task when `signal` is aborted. */
export function workUntil(signal: AbortSignal, tell: (share: number) => void): Work {
  return {
    async report(share) {
      tell(share)
      await new Promise((go) => {
        setTimeout(go)
      })
      signal.throwIfAborted()
    },
  }
}
