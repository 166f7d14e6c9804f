import { showErrorNotice } from '../store/notices.ts'

/** The URL of a page of the manual, relative to the app. The single file's loader shows the manual for a fragment. */
export function userManualUrl(page = 'index', anchor?: string): string {
  const parts = import.meta.env.IS_SINGLE_FILE
    ? [`#manual/${page}`, `/${anchor}`]
    : [`manual/${page}.html`, `#${anchor}`]
  return parts.slice(0, anchor === undefined ? 1 : 2).join('')
}

/** Opens the manual in a new tab. A course platform that shows the single file in an iframe may forbid new tabs. */
export function openUserManual(url = userManualUrl()): void {
  if (window.open(url) === null && import.meta.env.IS_SINGLE_FILE)
    showErrorNotice('The browser blocked the manual', ['Allow pop-up windows, or open this file in its own tab.'])
}
