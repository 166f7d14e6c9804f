// The service worker. It caches the whole site, or on a metered connection only the files that the user opens.
import { type PrecacheEntry, precacheAndRoute } from 'workbox-precaching'
import { isWholeSiteUrl } from '../workerMode.ts'
import { cacheOpenedFiles } from './cacheOpenedFiles.ts'
import { keepOpenTabs } from './keepOpenTabs.ts'
import { worker } from './scope.ts'

/** The build replaces `self.__WB_MANIFEST` with the list of the site's files. */
declare const self: { readonly __WB_MANIFEST: PrecacheEntry[] }

function cacheWholeSite(): void {
  // The first listener that responds to a request wins, so this call must precede Workbox's route.
  keepOpenTabs()
  // Routes are in the URL fragment, so the page has a single path and only its query string can vary.
  precacheAndRoute(self.__WB_MANIFEST, { ignoreURLParametersMatching: [/./] })
  // A page sends this message when the user accepts a new version.
  worker.addEventListener('message', ({ data }) => {
    if (data?.type === 'SKIP_WAITING') void worker.skipWaiting()
  })
}

if (isWholeSiteUrl(location.href)) cacheWholeSite()
else cacheOpenedFiles()
// Lazily loaded chunks then come from the cache even during the first visit.
worker.addEventListener('activate', (event) => event.waitUntil(worker.clients.claim()))
