/** The URL of a page of the manual, relative to the app. */
export const userManualUrl = (page = 'index'): string => `manual/${page}.html`
