// A tab loads most of its files on demand. When a new version takes over, Workbox deletes the old files, and the
// server no longer has them either. So each new version first copies the old files to an archive, and serves the tabs
// that were open at the takeover from there.
import { formatPrecacheName, isWholeSiteUrl } from '../workerMode.ts'
import {
  type FetchEvent,
  fileUrlOf,
  isHashed,
  isRequestForSiteFile,
  OPENED_FILES_CACHE,
  scope,
  worker,
} from './scope.ts'

const PRECACHE = formatPrecacheName(scope)
const ARCHIVE_PREFIX = `open-tabs-${scope}-`
/** An archive lists each tab that it serves under this path. */
const TAB_PREFIX = `${scope}open-tab/`

/** The clients that are known to run the newest version. Workbox serves them, which is faster. */
const upToDateClients = new Set<string>()

/** Returns the names of the archives, oldest first. */
async function listArchives(): Promise<string[]> {
  return (await caches.keys()).filter((name) => name.startsWith(ARCHIVE_PREFIX))
}

async function archiveOfTab(clientId: string): Promise<string | undefined> {
  for (const cacheName of await listArchives()) {
    if (await caches.match(TAB_PREFIX + clientId, { cacheName })) return cacheName
  }
  return undefined
}

/** Copies every file of the active version: the precache, and the caches that pages fill themselves, such as Python's. */
async function archiveActiveVersion(): Promise<void> {
  // A tab that had only its opened files needs the new precache.
  if (!isWholeSiteUrl(worker.registration.active?.scriptURL)) return
  const precache = await caches.open(PRECACHE)
  // List the files at once, because Workbox is about to add those of the new version.
  const precached = await precache.keys()
  const archive = await caches.open(ARCHIVE_PREFIX + Date.now())
  async function copy(cache: Cache, requests: readonly Request[]): Promise<void> {
    for (const request of requests) {
      const response = await cache.match(request)
      if (response) await archive.put(fileUrlOf(request.url), response)
    }
  }
  // A waiting version may have added its revision of a file. The active one is older, so it is written last.
  await copy(precache, [...precached].reverse())
  for (const name of await caches.keys()) {
    if (!name.startsWith(scope)) continue
    const cache = await caches.open(name)
    await copy(cache, await cache.keys())
  }
}

async function assignTab(clientId: string, archiveName: string): Promise<void> {
  await (await caches.open(archiveName)).put(TAB_PREFIX + clientId, new Response())
}

/** Assigns the open tabs to the newest archive, and deletes the archives that no open tab uses. */
async function assignOpenTabs(): Promise<void> {
  const archives = await listArchives()
  const newest = archives.at(-1)
  if (newest === undefined) return
  const inUse = new Set<string>()
  for (const { id } of await worker.clients.matchAll({ type: 'all', includeUncontrolled: true })) {
    const assigned = await archiveOfTab(id)
    if (assigned === undefined) await assignTab(id, newest)
    inUse.add(assigned ?? newest)
  }
  await Promise.all(archives.filter((name) => !inUse.has(name)).map((name) => caches.delete(name)))
}

/**
 * Chromium does not say which tab loads an iframe. The candidates are the tabs at the referrer's URL, and the user's
 * action came from the focused one. If the candidates have different versions, the iframe gets the newest version.
 */
async function archiveOfParentTab({ referrer }: Request): Promise<string | undefined> {
  const tabs = (await worker.clients.matchAll()).filter(({ url }) => url.split('#')[0] === referrer)
  const focused = tabs.filter((tab) => tab.focused)
  const archives = await Promise.all((focused.length > 0 ? focused : tabs).map(({ id }) => archiveOfTab(id)))
  return new Set(archives).size === 1 ? archives[0] : undefined
}

async function respond({ request, clientId, resultingClientId }: FetchEvent): Promise<Response> {
  const archive = await (clientId ? archiveOfTab(clientId) : archiveOfParentTab(request))
  // A worker or an iframe is a client of its own, and must get the same version as the tab that starts it.
  if (archive && resultingClientId) await assignTab(resultingClientId, archive).catch(() => {})
  if (clientId && archive === undefined) upToDateClients.add(clientId)
  const url = fileUrlOf(request.url)
  // In the precache, the query holds the revision of a file.
  const options = isHashed(url) ? {} : { cacheName: archive ?? PRECACHE, ignoreSearch: archive === undefined }
  return (await caches.match(url, { ...options, ignoreVary: true })) ?? fetch(request)
}

/** Keeps the tabs that were opened before a deployment working. */
export function keepOpenTabs(): void {
  // A failed copy, for example on a full disk, must not prevent the update.
  worker.addEventListener('install', (event) => event.waitUntil(archiveActiveVersion().catch(() => {})))
  worker.addEventListener('activate', (event) => {
    // Earlier releases kept the player in the runtime cache.
    const replaced = [`workbox-runtime-${scope}`, OPENED_FILES_CACHE]
    event.waitUntil(Promise.all([assignOpenTabs(), ...replaced.map((name) => caches.delete(name))]))
  })
  worker.addEventListener('fetch', (event) => {
    // Workbox answers a reload or a new tab with the newest version.
    if (event.request.destination === 'document') {
      if (event.resultingClientId) upToDateClients.add(event.resultingClientId)
    } else if (isRequestForSiteFile(event.request) && !upToDateClients.has(event.clientId)) {
      event.respondWith(respond(event))
    }
  })
}
