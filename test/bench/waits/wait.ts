import type { Browser, Page } from '@playwright/test'
import { PHONE_CPU_SLOWDOWN } from '../page.ts'

/** A checkout after `npm run build` and `npm run build:lib`. */
export interface Build {
  readonly folder: string
  /** The URL at which the checkout's `dist` folder is served. */
  readonly site: string
  readonly browser: Browser
}

/** Something that a user waits for. */
export interface Wait {
  readonly name: string
  /** The longest acceptable time, as a fraction of the time of version 1.0. */
  readonly target?: number
  /** Whether version 1.0 lacks the feature. */
  readonly isNew?: boolean
  /** The number of measurements, of which the median counts. The default is 3. */
  readonly rounds?: number
  /** Returns the time in milliseconds. */
  readonly measure: (build: Build) => Promise<number>
}

/** Calls `visit` with a laptop's page in a new profile, which has cached nothing. */
export async function withLaptop<Result>({ browser }: Build, visit: (page: Page) => Promise<Result>): Promise<Result> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
  page.setDefaultTimeout(300_000)
  // A visitor with stored preferences does not get the tour.
  await page.addInitScript(() => {
    localStorage['clusterscope.preferences'] ??= '{"state":{}}'
  })
  try {
    return await visit(page)
  } finally {
    await page.close()
  }
}

export async function slowDownCpu(page: Page): Promise<void> {
  const devTools = await page.context().newCDPSession(page)
  await devTools.send('Emulation.setCPUThrottlingRate', { rate: PHONE_CPU_SLOWDOWN })
}

/**
 * Returns the time from the last key or click of `act` until a frame with an element that matches `selector` has been
 * painted. The page's own clock measures it, so the delays of Playwright do not count.
 */
export async function timeUntilPainted(page: Page, act: () => Promise<unknown>, selector: string): Promise<number> {
  const watcher = await page.evaluateHandle((wanted) => {
    const { promise, resolve } = Promise.withResolvers<number>()
    const inputs = new AbortController()
    let start_ms = Number.NaN
    for (const type of ['keydown', 'pointerup', 'change'])
      addEventListener(
        type,
        ({ timeStamp }) => {
          start_ms = timeStamp
        },
        { capture: true, signal: inputs.signal },
      )
    requestAnimationFrame(function check() {
      if (Number.isNaN(start_ms) || !document.querySelector(wanted)) return requestAnimationFrame(check)
      inputs.abort()
      // A task that is queued during a frame runs after the frame has been painted.
      return setTimeout(() => resolve(performance.now() - start_ms))
    })
    return { promise }
  }, selector)
  await act()
  return watcher.evaluate(({ promise }) => promise)
}
