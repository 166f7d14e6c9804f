let flushLink: (() => void) | undefined

/** Registers the function that writes the current step into the URL before the page leaves it. */
export function setLinkFlush(flush: (() => void) | undefined): void {
  flushLink = flush
}

/** Opens a URL of the app, given without its `#`, as following a link does. */
export function openPath(path: string): void {
  // The history entry that is left must name the current step.
  flushLink?.()
  location.hash = path
}
