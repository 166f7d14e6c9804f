let flushLink: (() => void) | undefined

/** Registers the function that writes the current step to the URL before a navigation. */
export function setBeforeNavigationCallback(flush: (() => void) | undefined): void {
  flushLink = flush
}

/** Writes the current step to the URL now, instead of after the usual delay. */
export const writePendingLink = (): void => flushLink?.()

let pathRequestedByApp: string | undefined

/** Returns the path of the last call of `navigateToPath`, but only once. */
export function takePathRequestedByApp(): string | undefined {
  const path = pathRequestedByApp
  pathRequestedByApp = undefined
  return path
}

/** Navigates to an app URL, given without its `#`, as if the user had followed a link. */
export function navigateToPath(path: string, { addsHistoryEntry = true } = {}): void {
  // The history entry that the user leaves must contain the current step.
  writePendingLink()
  pathRequestedByApp = path
  if (addsHistoryEntry) location.hash = path
  else if (import.meta.env.IS_SINGLE_FILE) {
    // In Firefox and WebKit, `location.replace` does not work in an iframe that `startAppCopy` has written.
    history.replaceState(null, '', `#${path}`)
    setTimeout(() => dispatchEvent(new Event('hashchange')))
  } else location.replace(`#${path}`)
}
