import type { Browser, BrowserContext, BrowserContextOptions, Page } from '@playwright/test'

/** The page settings that a test may change, with their values at the start of a test. */
interface PageSettings {
  readonly baseURL: string
  readonly colorScheme: BrowserContextOptions['colorScheme']
  readonly viewport: { readonly width: number; readonly height: number }
  readonly reducedMotion: 'reduce' | 'no-preference' | null
}

/**
 * The pages that a worker reuses from test to test, one for each kind of device. A reused page has the app's
 * scripts cached, and loads the app in less than half the time of a new page.
 */
export interface ReusedPages {
  readonly browser: Browser
  /** A context keeps the base URL of its first test, so each base URL has its own pages. */
  readonly byDeviceAndUrl: Map<string, Page>
  /** The page of the previous test, if that test has the option `keepsAppLoaded`. */
  withLoadedApp?: Page
}

/** The stored preferences of a returning visitor who has changed no setting. */
export const RETURNING_VISITOR_STORAGE = JSON.stringify({ state: {} })

/**
 * Creates the browser context of a returning visitor, who does not get the tour. The test runner applies the test's
 * options to it.
 */
export async function newReturningVisitorContext(
  browser: Browser,
  options?: BrowserContextOptions,
): Promise<BrowserContext> {
  const context = await browser.newContext(options)
  await context.addInitScript((known) => {
    const key = 'clusterscope.preferences'
    // An embedded page must store nothing, and pages that are not served over HTTP have no storage.
    if (location.protocol === 'http:' && !/[?&]embed/.test(location.search) && !localStorage.getItem(key))
      localStorage.setItem(key, known)
  }, RETURNING_VISITOR_STORAGE)
  // Presenter mode requests full screen, but Playwright cannot resize a full-screen window.
  await context.addInitScript(() => {
    Object.defineProperty(document, 'fullscreenEnabled', {
      configurable: true,
      get: () => 'allowsFullScreen' in window,
    })
  })
  return context
}

/** Lets a page enter full screen. Call it before the page loads, in a test with its own browser context. */
export const allowFullScreen = (page: Page) =>
  page.addInitScript(() => Object.assign(window, { allowsFullScreen: true }))

/** A second tab inherits the context's options, so they must not depend on the first test. */
const SECOND_TAB_OPTIONS = { viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' } as const

/** Runs in the page. The app saves drafts when the user leaves, so these listeners must run after its own. */
function clearSessionStorageOnLeaving() {
  for (const type of ['pagehide', 'visibilitychange']) addEventListener(type, () => sessionStorage.clear())
}

/**
 * Returns the reused page, reset to a blank page with no stored data, no intercepted requests and no pointer over it.
 */
export async function getReusedPage(
  pages: ReusedPages,
  device: 'phone' | 'touch' | 'mouse',
  settings: PageSettings,
): Promise<Page> {
  const key = `${device} ${settings.baseURL}`
  const previous = pages.byDeviceAndUrl.get(key)
  const context = previous?.context() ?? (await newReturningVisitorContext(pages.browser, SECOND_TAB_OPTIONS))
  // Session storage belongs to the tab, and only a page of the app can clear it.
  const isReusable = previous?.isClosed() === false && previous.url().startsWith(settings.baseURL)
  const page = isReusable ? previous : await context.newPage()
  pages.byDeviceAndUrl.set(key, page)
  for (const other of context.pages()) if (other !== page) await other.close()
  if (isReusable) await page.evaluate(clearSessionStorageOnLeaving)
  await context.clearPermissions()
  await page.mouse.move(-1, -1)
  await page.goto('about:blank')
  await page.unrouteAll()
  await page.emulateMedia({ media: null, colorScheme: settings.colorScheme, reducedMotion: settings.reducedMotion })
  await page.setViewportSize(settings.viewport)
  const devTools = await context.newCDPSession(page)
  await devTools.send('Storage.clearDataForOrigin', {
    origin: new URL(settings.baseURL).origin,
    storageTypes: 'cookies,local_storage,indexeddb,cache_storage',
  })
  await devTools.detach()
  return page
}
