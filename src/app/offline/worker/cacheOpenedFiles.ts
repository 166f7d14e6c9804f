import { isWholeSiteUrl } from '../workerMode.ts'
import {
  type FetchEvent,
  fileUrlOf,
  isHashed,
  isRequestForSiteFile,
  OPENED_FILES_CACHE,
  scope,
  worker,
} from './scope.ts'

/** Python has a cache of its own. */
const isKept = (url: string): boolean => url.startsWith(scope) && !url.startsWith(`${scope}python/runtime/`)

/** A full disk must not fail the request. */
async function keep(url: string, response: Response): Promise<void> {
  if (response.status !== 200 || response.redirected) return
  await caches
    .open(OPENED_FILES_CACHE)
    .then((cache) => cache.put(fileUrlOf(url), response))
    .catch(() => {})
}

async function respond(event: FetchEvent): Promise<Response> {
  const { request } = event
  const findCopy = () => caches.match(fileUrlOf(request.url), { ignoreVary: true })
  // Any other file may change in an update.
  const hashedCopy = isHashed(request.url) && (await findCopy())
  if (hashedCopy) return hashedCopy
  try {
    const response = await fetch(request)
    if (isKept(request.url)) event.waitUntil(keep(request.url, response.clone()))
    return response
  } catch {
    return (await findCopy()) ?? Response.error()
  }
}

async function copyFromHttpCache(url: string): Promise<void> {
  if (!(await caches.match(fileUrlOf(url)))) await keep(url, await fetch(url, { cache: 'force-cache' }))
}

/** Downloads nothing, but keeps a copy of each file that a page requests. */
export function cacheOpenedFiles(): void {
  // This mode serves every version alike, so an update need not wait for the user.
  worker.addEventListener('install', () => {
    if (!isWholeSiteUrl(worker.registration.active?.scriptURL)) void worker.skipWaiting()
  })
  worker.addEventListener('fetch', (event) => {
    if (isRequestForSiteFile(event.request)) event.respondWith(respond(event))
  })
  // A page sends the URLs of the files that it loaded before this worker started.
  worker.addEventListener('message', (event) => {
    if (Array.isArray(event.data)) event.waitUntil(Promise.allSettled(event.data.filter(isKept).map(copyFromHttpCache)))
  })
}
