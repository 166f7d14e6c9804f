let flushLink: (() => void) | undefined

/** Registers the function that writes the current step to the URL before a navigation. */
export function setBeforeNavigationCallback(flush: (() => void) | undefined): void {
  flushLink = flush
}

/** Navigates to an app URL, given without its `#`, as if the user had followed a link. */
export function navigateToPath(path: string): void {
  // The history entry that the user leaves must contain the current step.
  flushLink?.()
  location.hash = path
}
