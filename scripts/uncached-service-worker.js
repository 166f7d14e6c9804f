// `npm run app` serves this script instead of the site's service worker, which would keep showing an earlier build.
// It handles no requests. If the site's service worker is installed at the same address, this script replaces it.

async function leaveCachedBuild() {
  const hadCachedBuild = await caches.delete(`workbox-precache-v2-${self.registration.scope}`)
  if (!hadCachedBuild) return
  for (const tab of await self.clients.matchAll({ type: 'window' })) {
    const url = new URL(tab.url)
    // A navigation to the same URL would only scroll to its fragment.
    url.searchParams.set('build', String(Date.now()))
    void tab.navigate(url.href)
  }
}

self.addEventListener('install', () => self.skipWaiting())
self.addEventListener('activate', (event) => event.waitUntil(leaveCachedBuild()))
