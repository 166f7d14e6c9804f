/** After a key press that changes nothing on screen, Chromium may never report that it is idle. */
const MAX_WAIT_ms = 100

/** Resolves when the browser has nothing else to do. Safari has no idle callback. */
export const whenIdle = (): Promise<void> =>
  new Promise((resolve) => {
    if (typeof requestIdleCallback === 'function') requestIdleCallback(() => resolve(), { timeout: MAX_WAIT_ms })
    else setTimeout(resolve)
  })
