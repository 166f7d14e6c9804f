import type { Browser, CDPSession, Page } from '@playwright/test'
import { PHONE_CPU_SLOWDOWN } from './page.ts'

/** The "Slow 4G" link of Lighthouse: 1.6 Mbit/s and a round trip of 150 ms. */
const SLOW_LINK = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 }
/** A fast reader's pause between the end of an animation and the next press. */
const READING_ms = 1000
const QUICK_PAUSE_ms = 100
export const RECORDED_RUN = 'main[data-ready="true"][data-recording="false"]'

export interface KeyResponse {
  readonly key: string
  /** The time from the key press until the page has painted the first change of the figure. */
  readonly paint_ms: number
  /** The duration of each later frame of the animation. */
  readonly frames_ms: readonly number[]
}

/** Calls `visit` with a phone's page in a new profile, which has cached nothing. */
export async function withPhone<Result>(
  browser: Browser,
  visit: (page: Page, devTools: CDPSession) => Promise<Result>,
): Promise<Result> {
  const page = await browser.newPage({ viewport: { width: 390, height: 844 }, serviceWorkers: 'block' })
  // A visitor with stored preferences does not get the tour.
  await page.addInitScript(() => localStorage.setItem('clusterscope.preferences', '{"state":{}}'))
  try {
    return await visit(page, await page.context().newCDPSession(page))
  } finally {
    await page.close()
  }
}

const slowDownCpu = (devTools: CDPSession) =>
  devTools.send('Emulation.setCPUThrottlingRate', { rate: PHONE_CPU_SLOWDOWN })

/** Steps through a lesson and back, with the CPU slowed down. Quick presses do not wait for the animations. */
export async function stepThroughLesson(
  page: Page,
  devTools: CDPSession,
  url: string,
  isQuick: boolean,
): Promise<KeyResponse[]> {
  await slowDownCpu(devTools)
  await page.goto(url)
  await page.locator(RECORDED_RUN).focus()
  // The first screen is new to the student, so it gets more time than a key step.
  await page.waitForTimeout(2 * READING_ms)
  const responses: KeyResponse[] = []
  for (const key of ['ArrowRight', 'ArrowLeft']) {
    for (;;) {
      await page.waitForTimeout(isQuick ? QUICK_PAUSE_ms : READING_ms)
      // One more press would open the summary, which is not a step.
      if (key === 'ArrowRight' && (await page.evaluate(isAtLastStep))) break
      const watcher = await page.evaluateHandle(watchNextPress, !isQuick)
      await page.keyboard.press(key)
      const response = await watcher.evaluate(({ response }) => response)
      if (response === undefined) break
      responses.push({ key, ...response })
    }
  }
  return responses
}

/**
 * Returns the times from the request for a lesson until a figure is painted, and until the lesson responds to keys, on
 * a slow link and a slow CPU. The first figure can be a still picture.
 */
export async function timeFirstVisit(page: Page, devTools: CDPSession, url: string): Promise<[number, number]> {
  await slowDownCpu(devTools)
  await devTools.send('Network.enable')
  await devTools.send('Network.emulateNetworkConditions', SLOW_LINK)
  await page.goto(url, { waitUntil: 'commit' })
  return page.evaluate(async (): Promise<[number, number]> => {
    async function whenPainted(selector: string): Promise<number> {
      const isVisible = () => document.querySelector(selector)?.checkVisibility({ visibilityProperty: true })
      while (!isVisible()) await new Promise(requestAnimationFrame)
      // The next frame begins only after this frame has been painted.
      await new Promise(requestAnimationFrame)
      return performance.now()
    }
    return [await whenPainted('svg [data-node]'), await whenPainted('[data-stage] svg [data-node]')]
  })
}

/** Returns the size of the JavaScript heap in MB after every 100 of 600 presses, back and forth through a lesson. */
export async function sampleHeap(page: Page, devTools: CDPSession, url: string): Promise<number[]> {
  await page.goto(url)
  await page.locator(RECORDED_RUN).focus()
  const samples: number[] = []
  for (let press = 1; press <= 600; press++) {
    await page.keyboard.press(press % 20 < 10 ? 'ArrowRight' : 'ArrowLeft')
    // Some pauses must be long enough for an animation to start.
    if (press % 7 === 0) await page.waitForTimeout(300)
    if (press % 100 > 0) continue
    await devTools.send('HeapProfiler.collectGarbage')
    samples.push((await devTools.send('Runtime.getHeapUsage')).usedSize / 1e6)
  }
  return samples
}

function isAtLastStep(): boolean {
  const { step, steps } = document.querySelector('main').dataset
  return step === steps
}

/**
 * Runs in the browser. Waits for a key press, and times the frames until the animation has ended, or only the first
 * frame. Returns undefined if the key leads to no other step.
 */
function watchNextPress(watchesAnimation: boolean): { response: Promise<Omit<KeyResponse, 'key'> | undefined> } {
  const frame = () => new Promise<number>((begun) => requestAnimationFrame(() => begun(performance.now())))
  const step = () => document.querySelector('main')?.getAttribute('data-step')
  const isAnimating = () => (document.documentElement.dataset.motion ?? 'rest') !== 'rest'
  /** Resolves after the paint of the current frame. A timer could let the next frame go first, but this task cannot. */
  const paint = () => scheduler.postTask(() => performance.now(), { priority: 'user-blocking' })
  async function watch({ timeStamp }: Event): Promise<Omit<KeyResponse, 'key'> | undefined> {
    const before = step()
    let hasFigureChanged = false
    const observer = new MutationObserver(() => {
      hasFigureChanged = true
      observer.disconnect()
    })
    const everything = { subtree: true, childList: true, attributes: true, characterData: true }
    observer.observe(document.querySelector('main [data-figure]'), everything)
    // The page may change the figure in a callback of the same frame, after this one.
    let painted: number
    do {
      if ((await frame()) - timeStamp > 1000) return undefined
      painted = await paint()
    } while (!hasFigureChanged && (step() === before || isAnimating()))
    if (step() === before && !isAnimating()) return undefined
    const frames_ms: number[] = []
    for (let now = await frame(), wasAnimating = watchesAnimation && isAnimating(); wasAnimating;) {
      wasAnimating = isAnimating()
      const previous = now
      now = await frame()
      frames_ms.push(now - previous)
    }
    return { paint_ms: painted - timeStamp, frames_ms }
  }
  const options = { capture: true, once: true }
  return { response: new Promise((resolve) => addEventListener('keydown', (event) => resolve(watch(event)), options)) }
}
