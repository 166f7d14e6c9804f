import { isRunPageOpen } from '../view.ts'

/** The moves on a timeline. Each has a keyboard shortcut. */
export type TimelineNavigationAction = 'forward' | 'back' | 'toStart' | 'toEnd' | 'previousMilestone' | 'nextMilestone'

/**
 * What the stepping keys do on a page that does not show a run. A handler is undefined while its move is not possible.
 */
export type PageNavigationHandlers = Readonly<Record<TimelineNavigationAction, (() => void) | undefined>> & {
  /** Toggles playback. Omitted if the page has no playback. */
  readonly play?: () => void
}

let current: Partial<PageNavigationHandlers> | undefined

/**
 * Routes the stepping shortcuts to a lab page's own timeline while the page is shown.
 *
 * @returns a function that unregisters the handlers.
 */
export function registerPageNavigationHandlers(handlers: Partial<PageNavigationHandlers>): () => void {
  current = handlers
  return () => {
    if (current === handlers) current = undefined
  }
}

/** Returns the handlers of the current page. Returns undefined if the page has no timeline or a run is shown. */
export function getPageNavigationHandlers(): Partial<PageNavigationHandlers> | undefined {
  return isRunPageOpen() ? undefined : current
}
