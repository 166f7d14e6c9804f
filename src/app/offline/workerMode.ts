// The query in the service worker's URL selects its mode. Registering another URL installs the worker again, so the
// browser keeps the earlier mode until the download of the whole site is complete.

/** With this URL, the service worker caches only the files that the user opens. */
export const OPENED_FILES_WORKER_URL = 'sw.js?opened-files'

/** Version 1.0 had a separate script for the opened files, so only the URL of the whole site is compared. */
export const isWholeSiteUrl = (workerUrl: string | undefined): boolean => workerUrl?.endsWith('/sw.js') === true

/** Workbox chooses this name. */
export const formatPrecacheName = (scope: string): string => `workbox-precache-v2-${scope}`
