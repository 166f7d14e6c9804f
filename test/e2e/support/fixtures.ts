import { test as base, type ConsoleMessage, expect, type Page, type Request, type WebError } from '@playwright/test'
import type { PaneId } from '../../../src/store/paneId.ts'
import type { SidePanelToggle } from '../../../src/store/sidebar.ts'
import { common } from '../locators/common.ts'
import { getReusedPage, newReturningVisitorContext, RETURNING_VISITOR_STORAGE, type ReusedPages } from './reusedPage.ts'

/** The preferences in local storage that tests can set. */
export interface Preferences {
  theme?: 'light' | 'dark' | 'system'
  sidePanel?: SidePanelToggle
  showsMessages?: boolean
}

interface TestFixtures {
  /** Whether the test gets its own browser context. A test needs one if it changes more than its page. */
  fresh: boolean
  /**
   * Whether consecutive tests share the loaded app, as when a user goes from lesson to lesson. This saves a page load
   * and keeps the code optimized. Nothing is reset between these tests, not even the viewport.
   */
  keepsAppLoaded: boolean
  /** The preferences that the visitor has stored, such as the panels that were left open. */
  preferences: Preferences | undefined
  storePreferences: undefined
  watch: undefined
}

/**
 * Playwright's `test`, extended so that console errors, uncaught exceptions and requests to other origins fail the
 * test.
 */
export const test = base.extend<TestFixtures, { kept: ReusedPages }>({
  fresh: [false, { option: true }],
  keepsAppLoaded: [false, { option: true }],
  kept: [({ browser }, provide) => provide({ browser, byDeviceAndUrl: new Map() }), { scope: 'worker' }],
  page: async (
    { browser, kept, fresh, keepsAppLoaded, hasTouch, isMobile, colorScheme, baseURL, viewport, contextOptions },
    provide,
  ) => {
    if (fresh) {
      const context = await newReturningVisitorContext(browser)
      await provide(await context.newPage())
      await context.close()
      return
    }
    const { reducedMotion = null } = contextOptions
    const page =
      (keepsAppLoaded && kept.withLoadedApp) ||
      (await getReusedPage(kept, isMobile ? 'phone' : hasTouch ? 'touch' : 'mouse', {
        baseURL,
        colorScheme,
        viewport,
        reducedMotion,
      }))
    kept.withLoadedApp = keepsAppLoaded ? page : undefined
    await provide(page)
  },
  context: async ({ page }, provide) => provide(page.context()),
  preferences: [undefined, { option: true }],
  storePreferences: [
    async ({ page, preferences }, provide) => {
      const script = preferences && (await setPreferences(page, preferences))
      await provide(undefined)
      if (!page.isClosed()) await script?.dispose()
    },
    { auto: true },
  ],
  watch: [
    async ({ context, baseURL }, provide) => {
      const errors: string[] = []
      const onConsoleMessage = (message: ConsoleMessage) => {
        const isPolicy = /content security policy/i.test(message.text())
        if (message.type() === 'error' || (message.type() === 'warning' && isPolicy)) {
          errors.push(`console.${message.type()}: ${message.text()} (${message.location().url})`)
        }
      }
      const onPageError = (error: WebError) => {
        // A DOMException has an empty stack.
        errors.push(`uncaught: ${error.error().stack || error.error().message}`)
      }
      const onRequest = (request: Request) => {
        const { origin, protocol } = new URL(request.url())
        if (protocol.startsWith('http') && origin !== new URL(baseURL ?? '').origin) {
          errors.push(`request to another origin: ${request.url()}`)
        }
      }
      context.on('console', onConsoleMessage).on('weberror', onPageError).on('request', onRequest)
      await provide(undefined)
      context.off('console', onConsoleMessage).off('weberror', onPageError).off('request', onRequest)
      expect(errors, 'errors on the console and requests to elsewhere').toEqual([])
    },
    { auto: true },
  ],
})

export { expect }

/**
 * For `test.use`. By default, the site is in a folder, where private work needs a password. At the root of an origin it
 * needs none, which saves a teacher's test some seconds after every load.
 */
export const AT_ROOT_OF_ORIGIN = { baseURL: `http://localhost:${process.env.PREVIEW_PORT ?? 4173}/` }

/** Sets preferences before the page first loads. Preferences that the page stores later are not overwritten. */
export function setPreferences(page: Page, preferences: Preferences) {
  return page.addInitScript(
    ([preferred, known]) => {
      const key = 'clusterscope.preferences'
      if (location.protocol !== 'http:' || /[?&]embed/.test(location.search)) return
      if ([null, known].includes(localStorage.getItem(key))) localStorage.setItem(key, preferred)
    },
    [JSON.stringify({ state: preferences }), RETURNING_VISITOR_STORAGE] as const,
  )
}

/**
 * Opens a route, such as `#/chord/chord-join-50/8`, and waits until it is drawn. A run opens in All messages mode, at
 * step 0 unless the route names a step. The step number refers to the current run: this function adds an event mark,
 * without which the number would refer to the first release. If the test has already opened a route, the page navigates
 * without reloading.
 */
export async function open(page: Page, route: string) {
  const [, run, , step = '0'] = /^(#\/(\w+)\/\2-[\w-]+)(?:\/(\d+))?$/.exec(route) ?? []
  await openAsUser(page, run === undefined ? route : `${run}/${step}/x/all-messages`)
  if ((await page.locator('main [data-pace="keySteps"]').count()) === 0 || route.endsWith('/key-steps')) return
  await page.keyboard.press('b')
  if (route.split('/').length <= 3) await page.keyboard.press('Home')
  await waitUntilReady(page)
}

/** Opens a route in the mode that a user gets: a long run opens in key step mode, at its first key step. */
export async function openAsUser(page: Page, route: string) {
  const hash = route.replace(/^(#\/(\w+)\/\2-[\w-]*\/\d+)$/, '$1/x')
  await page.goto(`./${hash}`)
  // The page rewrites the URL with the real event mark once the run is open. Until then, it still shows the previous
  // run.
  const isRun = /^#\/(\w+)\/\1-[\w-]+(\/\d+\/x(\/all-messages|\/key-steps)?)?$/.test(hash)
  if (isRun) await page.waitForFunction((requested) => location.hash !== requested, hash)
  // Stack runs take a moment to record, and on a phone the progress indicator covers the page until then.
  if (isRun && hash.startsWith('#/stack/')) await page.locator('main[data-recording=false]').waitFor()
  await waitUntilReady(page)
}

/** Waits until the page is ready and painted. */
export async function waitUntilReady(page: Page) {
  // `waitForFunction` checks at every frame. `expect` would pause for up to half a second, and describe the whole page
  // after every failed check.
  await page.waitForFunction(() => document.querySelector('main[data-ready="true"]')?.checkVisibility())
  await waitForPaint(page)
}

/** Waits until the fonts are loaded and a frame is painted. Before that frame, a figure may still have its old size. */
export async function waitForPaint(page: Page) {
  await page.evaluate(async () => {
    // Force a layout, because the browser requests fonts only when it lays out text.
    document.body.getBoundingClientRect()
    await document.fonts.ready
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))
  })
}

/**
 * Delays matching requests until the returned function is called, so that work which needs them cannot finish before
 * the test stops it.
 */
export async function delayRequests(page: Page, files: RegExp): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(files, (route) => released.then(() => route.continue()))
  return release
}

/** Navigates to another URL of the app without reloading, and without waiting for the page to update. */
export async function setHash(page: Page, hash: string) {
  await page.evaluate((value) => {
    location.hash = value
  }, hash)
}

export async function enterPresenterMode(page: Page) {
  await page.keyboard.press('p')
  await expect(page.locator('[data-mode="presenter"]').first()).toBeAttached()
  await waitUntilReady(page)
}

/** Opens a panel, unless it is open. `tab` selects one of the State panel's tabs, if the lab has several. */
export async function showPanel(page: Page, panel: SidePanelToggle | 'Messages', tab?: PaneId) {
  const toggle = common.panelToggle(page, panel)
  if ((await toggle.getAttribute('aria-pressed')) === 'false') await toggle.click()
  if (tab !== undefined && (await common.paneTab(page, tab).count()) > 0) await common.paneTab(page, tab).click()
  await waitUntilReady(page)
}

/** Shows the pane with the state and the messages in flight. */
export async function showState(page: Page) {
  // A MapReduce job and HDFS have their own names for this tab.
  for (const tab of ['Block', 'Master', 'State'] as const) await showPanel(page, 'State', tab)
}

/** Checks an invariant's row. If the Invariants pane is closed, it opens for a moment. */
export async function expectInvariant(page: Page, name: string, holds: boolean) {
  const isOpen = async (panel) => (await common.panelToggle(page, panel).getAttribute('aria-pressed')) === 'true'
  const [hadCode, hadState, hadInvariants] = await Promise.all(['Code', 'State', 'Checks'].map(isOpen))
  await showInvariants(page)
  await expect(page.locator(`[data-property="${name}"]`)).toHaveAttribute('data-holds', String(holds))
  if (!hadInvariants) await common.panelToggle(page, hadCode ? 'Code' : hadState ? 'State' : 'Checks').click()
}

/** At the end of a lesson, shows its summary, which needs one more press unless it fits beside the figure. */
export async function showSummary(page: Page) {
  await expect(common.summary(page).or(common.showSummary(page))).toBeVisible()
  await waitUntilReady(page)
  if (await common.showSummary(page).isVisible()) await common.showSummary(page).click()
  await expect(common.summary(page)).toBeVisible()
}

export const showInvariants = (page: Page) => showPanel(page, 'Checks')
