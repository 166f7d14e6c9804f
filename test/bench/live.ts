import type { CDPSession, Page } from '@playwright/test'
import { createLiveUrlCodec } from '../../src/page-models/live/liveUrlState.ts'
import { LIVE_TOPICS } from '../../src/page-models/live/startLiveSession.ts'
import { LIVE_PAGES } from '../support/liveSystems.ts'
import { median, type NoteFigure } from './measure.ts'
import { measureFrameRate, PHONE_CPU_SLOWDOWN, withBuiltPage } from './page.ts'

/** Targets: 55 frames per second, a slider that answers within 100 ms, and less than 10% growth in memory. */
export async function benchmarkLiveSystems(note: NoteFigure): Promise<void> {
  console.log('\nLive systems at 1366 × 768 pixels')
  await withBuiltPage(async (browser, url) => {
    for (const [topic, route] of Object.entries(LIVE_PAGES)) {
      const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
      await page.goto(`${url}${route}`)
      await page.locator('[data-live-node]').first().waitFor()
      const devTools = await page.context().newCDPSession(page)
      for (const slowdown of [PHONE_CPU_SLOWDOWN, 1]) {
        await devTools.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
        const rates = []
        for (let i = 0; i < 5; i++) rates.push(await measureFrameRate(page))
        const answers_ms = []
        for (let i = 0; i < 12; i++) answers_ms.push(await page.evaluate(moveSliderAndWait, 1 + (i % 3)))
        const [framesPerSecond, slider_ms, slowest_ms] = [median(rates), median(answers_ms), Math.max(...answers_ms)]
        note(
          { part: 'live', topic, slowdown, framesPerSecond, slider_ms, slowest_ms },
          `${topic.padEnd(10)} CPU slowed ${slowdown} ×: ${framesPerSecond.toFixed(0)} frames per second, slider: median ${slider_ms.toFixed(0)} ms, slowest ${slowest_ms.toFixed(0)} ms`,
        )
      }
      await page.goto('about:blank')
      await page.goto(`${url}${route}`)
      await page.locator('[data-live-node]').first().waitFor()
      const [early, late] = await measureWorkerHeap(page, devTools, topic)
      note(
        { part: 'live', topic, early, late },
        `${''.padEnd(10)} worker's heap: ${(early / 1e6).toFixed(2)} MB after 10 minutes, ${(late / 1e6).toFixed(2)} MB after 2 hours, ${(100 * (late / early - 1)).toFixed(1)}% growth`,
      )
      await page.close()
    }
  })
}

/** Returns the size of the worker's heap after a garbage collection, at 10 minutes and at 2 hours of simulated time. */
async function measureWorkerHeap(page: Page, devTools: CDPSession, topic: string): Promise<number[]> {
  const { targetInfos } = await devTools.send('Target.getTargets')
  const { targetId } = targetInfos.find(({ url }) => url.includes('liveWorker'))
  const { sessionId } = await devTools.send('Target.attachToTarget', { targetId, flatten: false })
  const call = async (method: string) => {
    const answered = new Promise((resolve) => devTools.once('Target.receivedMessageFromTarget', resolve))
    await devTools.send('Target.sendMessageToTarget', { sessionId, message: JSON.stringify({ id: 1, method }) })
    return JSON.parse((await answered).message).result
  }
  const send = (request) =>
    page.workers()[0].evaluate((data) => dispatchEvent(new MessageEvent('message', { data })), request)
  const waitForTime = (min: number, max = Number.MAX_VALUE) =>
    page.waitForFunction(
      ([from, to]) => {
        const time_s = Number(document.querySelector('[data-live-time]').getAttribute('data-live-time'))
        return time_s >= from && time_s < to
      },
      [min, max],
      { timeout: 0 },
    )
  await page.keyboard.press('Space')
  // A first session makes the browser optimize the code, which would otherwise count as growth.
  await send({ do: 'advance', seconds: 3600 })
  await waitForTime(3600)
  await send({ do: 'start', topic, state: createLiveUrlCodec(LIVE_TOPICS[topic]).read('') })
  await waitForTime(0, 600)
  const sizes = []
  for (const time_s of [600, 7200]) {
    const seconds = time_s - Number(await page.locator('[data-live-time]').getAttribute('data-live-time'))
    await send({ do: 'advance', seconds })
    await waitForTime(time_s - 1)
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
  do await frame()
  while (mark() === before)
  // A task that is queued during a frame runs after that frame has been painted.
  await new Promise((painted) => setTimeout(painted))
  return performance.now() - start
}
