import type { CDPSession, Page } from '@playwright/test'
import { LIVE_PAGES } from '../support/liveSystems.ts'
import { median, type NoteFigure } from './measure.ts'
import { measureFrameRate, PHONE_CPU_SLOWDOWN, withBuiltPage } from './page.ts'

/** Targets: 55 frames per second, a slider that answers within 100 ms, and less than 10% growth in memory. */
export async function benchmarkLiveSystems(note: NoteFigure): Promise<void> {
  console.log('\nLive systems at 1366 × 768 pixels, with the CPU slowed four times')
  await withBuiltPage(async (browser, url) => {
    for (const [topic, route] of Object.entries(LIVE_PAGES)) {
      const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
      // tsx wraps functions in a `__name` helper, which does not exist in the page that the functions are sent to.
      await page.addInitScript('globalThis.__name = (named) => named')
      await page.goto(`${url}${route}`)
      await page.locator('[data-live-node]').first().waitFor()
      const devTools = await page.context().newCDPSession(page)
      await devTools.send('Emulation.setCPUThrottlingRate', { rate: PHONE_CPU_SLOWDOWN })
      const rates = []
      for (let i = 0; i < 5; i++) rates.push(await measureFrameRate(page))
      const answers_ms = []
      for (let i = 0; i < 12; i++) answers_ms.push(await page.evaluate(moveSliderAndWait, 1 + (i % 3)))
      const figures = {
        framesPerSecond: median(rates),
        slider_ms: median(answers_ms),
        slowest_ms: Math.max(...answers_ms),
      }
      note(
        { part: 'live', topic, ...figures },
        `${topic.padEnd(10)} ${figures.framesPerSecond.toFixed(0)} frames per second, slider: median ${figures.slider_ms.toFixed(0)} ms, slowest ${figures.slowest_ms.toFixed(0)} ms`,
      )
      await devTools.send('Emulation.setCPUThrottlingRate', { rate: 1 })
      await page.goto('about:blank')
      await page.goto(`${url}${route}`)
      await page.locator('[data-live-node]').first().waitFor()
      const [early, late] = await measureWorkerHeap(page, devTools)
      note(
        { part: 'live', topic, early, late },
        `${''.padEnd(10)} worker's heap: ${(early / 1e6).toFixed(2)} MB after 10 minutes, ${(late / 1e6).toFixed(2)} MB after 2 hours, ${(100 * (late / early - 1)).toFixed(1)}% growth`,
      )
      await page.close()
    }
  })
}

/** Returns the size of the worker's heap after a garbage collection, at 10 minutes and at 2 hours of simulated time. */
async function measureWorkerHeap(page: Page, devTools: CDPSession): Promise<number[]> {
  const { targetInfos } = await devTools.send('Target.getTargets')
  const { targetId } = targetInfos.find(({ url }) => url.includes('liveWorker'))
  const { sessionId } = await devTools.send('Target.attachToTarget', { targetId, flatten: false })
  const call = async (method: string) => {
    const answered = new Promise((resolve) => devTools.once('Target.receivedMessageFromTarget', resolve))
    await devTools.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) })
    return JSON.parse((await answered).message).result
  }
  const sizes = []
  for (const time_s of [600, 7200]) {
    const seconds = time_s - Number(await page.locator('[data-live-time]').getAttribute('data-live-time'))
    const advance = (data) => dispatchEvent(new MessageEvent('message', { data }))
    await page.workers()[0].evaluate(advance, { do: 'advance', seconds })
    await page.waitForFunction(
      (min) => Number(document.querySelector('[data-live-time]').dataset.liveTime) >= min,
      time_s - 1,
    )
    await call('HeapProfiler.collectGarbage')
    sizes.push((await call('Runtime.getHeapUsage')).usedSize)
  }
  return sizes
}

/** Runs in the browser. Resolves with the time until the worker has applied the change and its mark is painted. */
async function moveSliderAndWait(position: number): Promise<number> {
  const frame = () => new Promise((painted) => requestAnimationFrame(painted))
  const mark = () => document.querySelector('[data-live-mark]')?.textContent
  const slider = document.querySelectorAll('input[type="range"]')[1]
  const setValue = Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value').set
  // Moves come at the pace of a hand, so that some of them collide with an update of the page.
  for (let i = 0; i < 20; i++) await frame()
  const [before, start] = [mark(), performance.now()]
  setValue.call(slider, String(position + 1))
  slider.dispatchEvent(new Event('input', { bubbles: true }))
  while (mark() === before) await frame()
  // The next frame begins only after this frame has been painted.
  await frame()
  return performance.now() - start
}
