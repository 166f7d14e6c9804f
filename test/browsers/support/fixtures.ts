import { type Browser, test as base, expect } from '@playwright/test'
import { findFirefox, findWebKit } from '../../../scripts/other-browsers.mjs'
import { launchChromium } from '../drivers/chromium.ts'
import type { Driver } from '../drivers/driver.ts'
import { launchFirefox } from '../drivers/firefox.ts'
import { launchWebKit } from '../drivers/webkit.ts'
import { App } from './app.ts'
import { startProbeServer } from './probeServer.ts'

export const ENGINES = ['Firefox', 'WebKit'] as const
type Engine = (typeof ENGINES)[number] | 'Chromium'

const LAUNCH_TIMEOUT_MS = 180_000

/** Launches a browser. Returns undefined if it is not installed. */
async function launch(engine: Engine, server: URL, chromium: Browser): Promise<Driver | undefined> {
  if (engine === 'Chromium') return launchChromium(chromium)
  if (engine === 'Firefox') {
    const path = findFirefox()
    return path === undefined ? undefined : launchFirefox(path, server)
  }
  const paths = findWebKit()
  return paths && launchWebKit(paths)
}

interface WorkerFixtures {
  server: URL
  /** Returns the app in a browser. The worker starts each browser on first use and keeps it. */
  appIn(engine: Engine): Promise<App | undefined>
  /** The app in Chromium. */
  reference: App
}

interface TestFixtures {
  engine: Engine
  /** The app in the browser under test. Any error on its pages fails the test. */
  app: App
}

export const test = base.extend<TestFixtures, WorkerFixtures>({
  engine: ['Firefox', { option: true }],
  server: [
    // Playwright requires a destructuring pattern here, and the linters reject an empty one.
    async ({ playwright: _playwright }, provide) => {
      const server = await startProbeServer()
      await provide(server.url)
      server.close()
    },
    { scope: 'worker' },
  ],
  appIn: [
    async ({ browser, server }, provide) => {
      const apps = new Map<Engine, App | undefined>()
      await provide(async (engine) => {
        if (!apps.has(engine)) {
          const driver = await launch(engine, server, browser)
          apps.set(engine, driver && new App(driver, server))
        }
        return apps.get(engine)
      })
      await Promise.all([...apps.values()].map(async (app) => app?.driver.close()))
    },
    { scope: 'worker' },
  ],
  reference: [
    async ({ browser, server }, provide) => {
      const driver = await launchChromium(browser)
      await provide(new App(driver, server))
      await driver.close()
    },
    { scope: 'worker' },
  ],
  app: [
    async ({ appIn, engine }, provide, testInfo) => {
      const app = await appIn(engine)
      if (app === undefined) {
        const message = `${engine} is not installed. See docs/browsers.md.`
        if (process.env.REQUIRE_BROWSERS === '1') throw new Error(`${message} REQUIRE_BROWSERS=1 requires it.`)
        return testInfo.skip(true, message)
      }
      await provide(app)
      expect(await app.takeErrors(), 'errors on the page').toEqual([])
    },
    { timeout: LAUNCH_TIMEOUT_MS },
  ],
})

/** Declares the same tests once for each browser, by default for Firefox and WebKit. */
export function inEachBrowser(declareTests: () => void, engines: readonly Engine[] = ENGINES): void {
  for (const engine of engines) {
    test.describe(engine, () => {
      test.use({ engine })
      declareTests()
    })
  }
}

export { expect }
