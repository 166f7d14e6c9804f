// This small script runs before the app has arrived. The route is in the URL's fragment, which no server sees, so only
// a script can request the route's files early. scripts/firstLoadPlugin.ts builds it.
import { listFilesOfRoute, type RouteFiles } from './routeFiles.ts'

declare const ROUTE_FILES: RouteFiles

const FONTS = ['fonts/inter-variable.woff2', 'fonts/source-serif-4-variable.woff2']

/** Resolves when the file has arrived or has failed. The app reports a failure when it needs the file. */
function addLink(parent: Element, attributes: Partial<HTMLLinkElement>): Promise<unknown> {
  const link = Object.assign(document.createElement('link'), { crossOrigin: '', ...attributes })
  parent.append(link)
  return new Promise((settle) => Object.assign(link, { onload: settle, onerror: settle }))
}

function preload(href: string): Promise<unknown> {
  if (href.endsWith('.js')) return addLink(document.head, { rel: 'modulepreload', href })
  const as = href.endsWith('.css') ? 'style' : href.endsWith('.json') ? 'fetch' : 'font'
  return addLink(document.head, { rel: 'preload', as, href })
}

/** Shows a lesson's title and first figure until the app has rendered a page. */
async function showStillPicture(url: string, styleSheets: readonly string[]): Promise<void> {
  const root = document.getElementById('root') as HTMLElement
  const picture = Object.assign(document.createElement('div'), { id: 'still-picture' })
  const observer = new MutationObserver(() => root.querySelector('main') && remove())
  function remove() {
    observer.disconnect()
    picture.remove()
  }
  observer.observe(root, { childList: true, subtree: true })
  addEventListener('hashchange', remove, { once: true })
  root.after(picture)
  // With another URL, the app adds the style sheets again, in its own order, and does not rely on these links.
  const styles = styleSheets.map((href) => addLink(picture, { rel: 'stylesheet', href: `${href}#still` }))
  const [response] = await Promise.all([fetch(url), ...styles])
  if (response.ok) picture.insertAdjacentHTML('beforeend', await response.text())
}

// Browsers load no modules from the disk, so the page would stay blank.
if (location.protocol === 'file:') document.getElementById('from-disk')?.removeAttribute('hidden')
// An embed, the speaker view and a lecture's preview have other pages.
const hasOwnPage = /[?&](embed|speaker|preview)\b/.test(location.search)
const { files, picture } = listFilesOfRoute(ROUTE_FILES, hasOwnPage ? '/-' : location.hash.slice(1))
// With a service worker, the app comes from the cache, which has no still pictures.
if (picture && !navigator.serviceWorker?.controller) {
  const styleSheets = files.filter((file) => file.endsWith('.css'))
  showStillPicture(picture, styleSheets).catch(() => {})
}
// The fonts would take a third of the bandwidth, so they load while the scripts run.
document.documentElement.toggleAttribute('data-fonts-wait', true)
void Promise.all(files.map(preload)).then(() => {
  document.documentElement.removeAttribute('data-fonts-wait')
  return FONTS.map(preload)
})
