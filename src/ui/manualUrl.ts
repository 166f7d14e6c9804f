/** The URL of a page of the manual, relative to the app. The single file's loader shows the manual for a fragment. */
export const userManualUrl = (page = 'index'): string =>
  import.meta.env.IS_SINGLE_FILE ? `#manual/${page}` : `manual/${page}.html`
