import { LIVE_TOPICS } from '../../src/page-models/live/startLiveSession.ts'
import { LIVE_PAGES, startLive } from '../support/liveSystems.ts'
import { heapUsed, median, type NoteFigure } from './measure.ts'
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
      await page.close()
    }
  })
  console.log('\nMemory that a live system retains after 10 minutes and after 2 hours of simulated time')
  for (const topic of Object.keys(LIVE_TOPICS)) {
    // A first run compiles the code, which would otherwise count as growth.
    await runFor(topic, 2400)
    const empty = heapUsed()
    // Several sessions at once make the result large compared with the noise of the heap.
    const sessions = await Promise.all([1, 2, 3].map((seed) => runFor(topic, 600, seed)))
    const early = (heapUsed() - empty) / sessions.length
    for (const session of sessions) session.advance(7200 - 600)
    const late = (heapUsed() - empty) / sessions.length
    note(
      { part: 'live', topic, early, late },
      `${topic.padEnd(10)} ${(early / 1000).toFixed(0)} kB, then ${(late / 1000).toFixed(0)} kB: ${(100 * (late / early - 1)).toFixed(1)}% growth`,
    )
  }
}

async function runFor(topic: string, seconds: number, seed = 9) {
  const session = await startLive(topic, `seed=${seed}`)
  session.advance(seconds)
  return session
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
