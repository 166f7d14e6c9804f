declare global {
  interface Window {
    /** The errors and downloads that the probe has recorded since the page loaded. */
    probe: { errors: string[]; downloads: Blob[] }
  }
}

/**
 * Runs in the page before the app. WebKit's WebDriver reports neither console messages nor downloads, so the page records
 * them itself, the same way in every browser. The function is sent as source text and cannot use imports.
 */
export function installProbe(): void {
  const probe: Window['probe'] = { errors: [], downloads: [] }
  window.probe = probe

  console.error = (...values: unknown[]) => probe.errors.push(`console.error: ${values.join(' ')}`)
  // In the capture phase, this also catches scripts and style sheets that fail to load.
  addEventListener(
    'error',
    ({ message, target }) => {
      // Firefox fails the preload of a module that it already has. A module that is really missing rejects its import.
      if (target instanceof HTMLLinkElement && target.rel === 'modulepreload') return
      // This error is harmless: a scrollbar appeared or disappeared while a figure resized, and the next frame resizes
      // it again.
      if (message?.startsWith('ResizeObserver loop')) return
      probe.errors.push(target instanceof Element ? target.outerHTML : message)
    },
    true,
  )
  addEventListener('unhandledrejection', ({ reason }) => probe.errors.push(`unhandled rejection: ${reason}`))
  addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) =>
    probe.errors.push(`${violatedDirective} blocked ${blockedURI}`),
  )

  const blobs = new Map<string, Blob>()
  const createObjectURL = URL.createObjectURL.bind(URL)
  URL.createObjectURL = (blob) => {
    const url = createObjectURL(blob)
    if (blob instanceof Blob) blobs.set(url, blob)
    return url
  }
  // A real download would open the browser's download panel, which takes the focus.
  HTMLAnchorElement.prototype.click = function (this: HTMLAnchorElement) {
    const blob = blobs.get(this.href)
    if (blob) probe.downloads.push(blob)
    else HTMLElement.prototype.click.call(this)
  }

  // The service worker would cache the whole site and then serve the page without the probe.
  Reflect.deleteProperty(Navigator.prototype, 'serviceWorker')

  // Every load starts with default preferences. Without stored preferences, the app starts the tour.
  localStorage.clear()
  sessionStorage.clear()
  if (!new URLSearchParams(location.search).has('firstVisit')) {
    localStorage.setItem('clusterscope.preferences', JSON.stringify({ state: {} }))
  }
}
