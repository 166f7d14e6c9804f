/** The manual inside the single file. */
export interface BundledManual {
  readonly style: string
  /** The name and the HTML body of each page. */
  readonly pages: readonly (readonly [string, string])[]
}

/** The manual uses the URL's fragment, because a new query would download the whole file again from a server. */
export const formatManualFragment = (page: string, anchor?: string): string =>
  `#manual/${page}${anchor ? `/${anchor}` : ''}`

/** Returns the page of the manual that a fragment names, or undefined for a route of the app. */
export const parseManualFragment = (fragment: string): string | undefined => /^#manual\/([^/]*)/.exec(fragment)?.[1]
