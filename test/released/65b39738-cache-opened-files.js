// The service worker for a slow or metered connection. It downloads nothing itself, and keeps a copy of each file that
// a page requests. "Download for offline use" replaces it with sw.js.

const { scope } = self.registration
/** keep-open-tabs.js deletes this cache. */
const CACHE = `opened-files-${scope}`

const fileUrlOf = (url) => url.split(/[?#]/)[0].replace(/\/$/, '/index.html')
/** Python has a cache of its own. */
const isKept = (url) => url.startsWith(scope) && !url.startsWith(`${scope}python/runtime/`)

/** A full disk must not fail the request. */
async function keep(url, response) {
  if (response.status !== 200 || response.redirected) return
  await caches
    .open(CACHE)
    .then((cache) => cache.put(fileUrlOf(url), response))
    .catch(() => {})
}

async function respond(event) {
  const { request } = event
  const findCopy = () => caches.match(fileUrlOf(request.url), { ignoreVary: true })
  // Scripts and styles have a content hash in their name. Any other file may change in an update.
  const hashedCopy = request.url.startsWith(`${scope}assets/`) && (await findCopy())
  if (hashedCopy) return hashedCopy
  try {
    const response = await fetch(request)
    if (isKept(request.url)) event.waitUntil(keep(request.url, response.clone()))
    return response
  } catch {
    return (await findCopy()) ?? Response.error()
  }
}

self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()))
self.addEventListener('fetch', (event) => {
  if (event.request.method === 'GET' && event.request.url.startsWith(scope)) event.respondWith(respond(event))
})
// A page sends the files that it loaded before this worker started. The browser's HTTP cache still has them.
self.addEventListener('message', (event) => {
  async function copy(url) {
    if (!(await caches.match(fileUrlOf(url)))) await keep(url, await fetch(url, { cache: 'force-cache' }))
  }
  event.waitUntil(Promise.allSettled(event.data.filter(isKept).map(copy)))
})
