import { isEmbedded } from '../embedded.ts'

/** Lets the Back button return to the current URL. An embedded page leaves the history to the page around it. */
export function pushCurrentUrl(): void {
  if (!isEmbedded) history.pushState(null, '', location.href)
}
