// Part of the service worker. It keeps tabs that were opened before a deployment working.
//
// A tab loads scripts and scenarios on demand. When a new version takes over, Workbox deletes the old files, and the
// server no longer has them either. So each new version first copies the old files to an archive, and serves the tabs
// that were open at the takeover from there.

const { scope } = self.registration
const PRECACHE = `workbox-precache-v2-${scope}`
const ARCHIVE_PREFIX = `open-tabs-${scope}-`
/** An archive lists each tab that it serves under this path. */
const TAB_PREFIX = `${scope}open-tab/`

/** Scripts and styles have a content hash in their name, so a name means the same file in every version. */
const isHashed = (url) => url.startsWith(`${scope}assets/`)
const isData = (url) => url.startsWith(`${scope}scenarios/`) || url.startsWith(`${scope}texts/`)
const withoutQuery = (url) => url.split('?')[0]

/** Returns the names of the archives, oldest first. */
async function listArchives() {
  return (await caches.keys()).filter((name) => name.startsWith(ARCHIVE_PREFIX))
}

async function archiveOfTab(clientId) {
  for (const cacheName of await listArchives()) {
    if (await caches.match(TAB_PREFIX + clientId, { cacheName })) return cacheName
  }
  return undefined
}

async function archiveActiveVersion() {
  if (!self.registration.active) return
  const precache = await caches.open(PRECACHE)
  const requests = (await precache.keys()).filter(({ url }) => isHashed(url) || isData(url))
  const archive = await caches.open(ARCHIVE_PREFIX + Date.now())
  // A waiting version may have added its revision of a file. The active one is older, so it is written last.
  for (const request of requests.reverse()) {
    const response = await precache.match(request)
    if (response) await archive.put(withoutQuery(request.url), response)
  }
}

/** Assigns the open tabs to the newest archive, and deletes the archives that no open tab uses. */
async function assignOpenTabs() {
  const archives = await listArchives()
  const newest = archives.at(-1)
  if (newest === undefined) return
  const inUse = new Set()
  for (const { id } of await self.clients.matchAll({ type: 'all', includeUncontrolled: true })) {
    const assigned = await archiveOfTab(id)
    if (assigned === undefined) await (await caches.open(newest)).put(TAB_PREFIX + id, new Response())
    inUse.add(assigned ?? newest)
  }
  await Promise.all(archives.filter((name) => !inUse.has(name)).map((name) => caches.delete(name)))
}

async function respond({ request, clientId }) {
  const cached = isHashed(request.url)
    ? await caches.match(request, { ignoreVary: true })
    : await caches.match(request, {
        cacheName: (await archiveOfTab(clientId)) ?? PRECACHE,
        ignoreSearch: true,
        ignoreVary: true,
      })
  return cached ?? fetch(request)
}

// A failed copy, for example on a full disk, must not prevent the update.
self.addEventListener('install', (event) => event.waitUntil(archiveActiveVersion().catch(() => {})))
self.addEventListener('activate', (event) => event.waitUntil(assignOpenTabs()))
self.addEventListener('fetch', (event) => {
  const { method, url } = event.request
  if (method === 'GET' && (isHashed(url) || isData(url))) event.respondWith(respond(event))
})
