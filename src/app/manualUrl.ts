/** The URL of a page of the manual, relative to the app. */
export const manualUrl = (page = 'index'): string => `manual/${page}.html`
