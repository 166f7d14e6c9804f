import { test as base, type ConsoleMessage, expect, type Page, type Request, type WebError } from '@playwright/test'
import { common } from '../locators/common.ts'
import { BEEN_HERE, type KeptPages, keptPage, knownContext } from './keptPage.ts'

/** What the app keeps in local storage, as far as a test sets it. */
export interface Preferences {
  theme?: 'light' | 'dark' | 'system'
}

interface TestFixtures {
  /** Whether the test has a browser context of its own. Those that change more of it than its page need one. */
  fresh: boolean
  watch: undefined
}

/** The test, run with a watch on the page: whatever it complains of or fetches from elsewhere is a failure. */
export const test = base.extend<TestFixtures, { kept: KeptPages }>({
  fresh: [false, { option: true }],
  kept: [({ browser }, provide) => provide({ browser }), { scope: 'worker' }],
  page: async ({ browser, kept, fresh, hasTouch, baseURL, viewport, contextOptions }, provide) => {
    if (fresh) {
      const context = await knownContext(browser)
      await provide(await context.newPage())
      await context.close()
      return
    }
    const { reducedMotion = null } = contextOptions
    await provide(await keptPage(kept, hasTouch ? 'touch' : 'mouse', { baseURL, viewport, reducedMotion }))
  },
  context: async ({ page }, provide) => provide(page.context()),
  watch: [
    async ({ context, baseURL }, provide) => {
      const complaints: string[] = []
      const hear = (message: ConsoleMessage) => {
        const isPolicy = /content security policy/i.test(message.text())
        if (message.type() === 'error' || (message.type() === 'warning' && isPolicy)) {
          complaints.push(`console.${message.type()}: ${message.text()} (${message.location().url})`)
        }
      }
      const catchError = (error: WebError) => {
        complaints.push(`uncaught: ${error.error().stack ?? error.error().message}`)
      }
      const follow = (request: Request) => {
        const { origin, protocol } = new URL(request.url())
        if (protocol.startsWith('http') && origin !== new URL(baseURL ?? '').origin) {
          complaints.push(`request to another origin: ${request.url()}`)
        }
      }
      context.on('console', hear).on('weberror', catchError).on('request', follow)
      await provide(undefined)
      context.off('console', hear).off('weberror', catchError).off('request', follow)
      expect(complaints, 'errors on the console and requests to elsewhere').toEqual([])
    },
    { auto: true },
  ],
})

export { expect }

/** Sets preferences before the page first loads; what the page itself stores later stays. */
export async function prefer(page: Page, preferences: Preferences) {
  await page.addInitScript(
    ([preferred, known]) => {
      const key = 'clusterscope.preferences'
      if ([null, known].includes(localStorage.getItem(key))) localStorage.setItem(key, preferred)
    },
    [JSON.stringify({ state: preferences }), BEEN_HERE] as const,
  )
}

/**
 * Opens a place in the app, such as `#/chord/chord-join-50/8`, and waits until it is drawn. A step's number is that of
 * today's run; in an address without the mark of its event it would be that of the first release. In a test that has
 * opened a place before, the page goes there without being loaded again. A run opens in All messages, at step 0 unless
 * the place names a step.
 */
export async function open(page: Page, place: string) {
  const [, run, , step = '0'] = /^(#\/(\w+)\/\2-[\w-]+)(?:\/(\d+))?$/.exec(place) ?? []
  await openAsUser(page, run === undefined ? place : `${run}/${step}/x/all-messages`)
  if ((await page.locator('main [data-pace="beats"]').count()) === 0 || place.endsWith('/key-steps')) return
  await page.keyboard.press('b')
  if (place.split('/').length <= 3) await page.keyboard.press('Home')
  await ready(page)
}

/** Opens a place in the mode that a user gets: a long run opens in key steps, at its first key step. */
export async function openAsUser(page: Page, place: string) {
  const hash = place.replace(/^(#\/(\w+)\/\2-[\w-]*\/\d+)$/, '$1/x')
  await page.goto(`./${hash}`)
  // Once it is there, the page writes the event's own mark. Until then, what was open before is still shown.
  const isRun = /^#\/(\w+)\/\1-[\w-]+(\/\d+\/x(\/all-messages)?)?$/.test(hash)
  if (isRun) await page.waitForFunction((asked) => location.hash !== asked, hash)
  // These take a moment to record, and on a phone the progress lies over the page meanwhile.
  if (isRun && hash.startsWith('#/stack/')) await page.locator('main[data-recording=false]').waitFor()
  await ready(page)
}

/** Waits for a frame of the page with its fonts: figures take the size of their boxes before it is painted. */
export async function ready(page: Page) {
  // Asked at every frame. An `expect` pauses up to half a second, and describes the whole page whenever it is not met.
  await page.waitForFunction(() => document.querySelector('main[data-ready="true"]')?.checkVisibility())
  await page.evaluate(async () => {
    // Fonts are asked for when words are laid out.
    document.body.getBoundingClientRect()
    await document.fonts.ready
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))
  })
}

/** Keeps files from the page until the answer is called: work that needs them cannot end before a test has stopped it. */
export async function holdBack(page: Page, files: RegExp): Promise<() => void> {
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(files, (route) => released.then(() => route.continue()))
  return release
}

/** Goes to another URL of the app without loading the page again, and without waiting for the page to follow. */
export async function setHash(page: Page, hash: string) {
  await page.evaluate((value) => {
    location.hash = value
  }, hash)
}

export async function present(page: Page) {
  await page.keyboard.press('p')
  await expect(page.locator('[data-mode="presenter"]').first()).toBeAttached()
  await ready(page)
}

/** Brings the state and the messages in flight to the front, where they share their place with other panes. */
export async function showState(page: Page) {
  const tab = common.stateTab(common.sidebarTabs(page))
  if ((await tab.count()) > 0) await tab.press('Enter')
  // The stack shows the state once a node is selected.
  else if ((await page.locator('main[data-lab=stack]').count()) > 0)
    await page.locator('[data-stage] [role=group][tabindex="0"]').first().press('ArrowDown')
}

export const showInvariants = (page: Page) =>
  page.locator('[data-sidebar-tab="invariants"]:visible, [data-tab="Checks"]:visible').click()
