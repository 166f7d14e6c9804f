import { isModeParameter } from '../../store/embedded.ts'

/**
 * Returns the URL of this app in another mode, such as `preview=capture`, or in the normal mode. The single file keeps
 * the rest of its query, because a course platform may need it to find the file.
 */
export function formatAppUrl(mode = '', hash = ''): string {
  if (!import.meta.env.IS_SINGLE_FILE) return `${mode ? `?${mode}` : './'}${hash}`
  const url = new URL(location.href)
  const kept = url.search
    .slice(1)
    .split('&')
    .filter((part) => !isModeParameter(part))
  return Object.assign(url, { search: [...kept, mode].filter(Boolean).join('&'), hash }).href
}

/** Returns the URL with which to open the iframe or window of a copy of the app. Call `startAppCopy` afterward. */
export const getInitialUrlOfCopy = (url: string): string => (import.meta.env.IS_SINGLE_FILE ? 'about:blank' : url)

/**
 * Starts the single file in an empty iframe or window, as if it had been loaded from `url`. Really loading a file from
 * the disk would give the copy another origin. On the site, this does nothing.
 */
export async function startAppCopy(copy: Window | null, url: string): Promise<void> {
  if (!import.meta.env.IS_SINGLE_FILE || copy === null) return
  assertWindowIsAccessible(copy)
  const html = await (await import('../standalone/singleFileHtml.ts')).loadSingleFileHtml()
  if (copy.closed) return
  // `open` gives the document this page's URL, so that its query and its fragment can then be changed.
  copy.document.open()
  copy.history.replaceState(null, '', url)
  // A mirror in the speaker view may follow a link to the lecture inside this file.
  copy.document.write(html, document.getElementById('lecture')?.outerHTML ?? '')
  copy.document.close()
}

/** In an iframe that is sandboxed without `allow-same-origin`, every new iframe or window has an origin of its own. */
export function assertWindowIsAccessible(opened: Window): void {
  try {
    void opened.document.title
  } catch {
    throw new Error('the site that shows this page restricts it. Download the file, then open it from your disk.')
  }
}
