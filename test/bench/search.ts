import { median, type NoteFigure } from './measure.ts'
import { PHONE_CPU_SLOWDOWN, withBuiltPage } from './page.ts'

const TARGET_ms = 100
const QUERIES = ['why does a lookup need successor lists', 'how is a map task placed', 'replicatoin across racks']

/** Runs in the browser. Measures from each key event until the frame that follows it has been painted. */
function startTimingKeys(): number[] {
  const times_ms: number[] = []
  addEventListener(
    'input',
    ({ timeStamp }) => requestAnimationFrame(() => setTimeout(() => times_ms.push(performance.now() - timeStamp))),
    { capture: true },
  )
  return times_ms
}

/** Target: the results follow a keystroke within 100 ms. */
export function benchmarkSearch(note: NoteFigure): Promise<void> {
  console.log(`\nSearch in Chromium, with the CPU slowed ${PHONE_CPU_SLOWDOWN} times`)
  return withBuiltPage(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, serviceWorkers: 'block' })
    await page.goto(`${url}#/chord/chord-lookup-37`)
    await page.locator('main[data-ready="true"]').waitFor()
    const devTools = await page.context().newCDPSession(page)
    await devTools.send('Emulation.setCPUThrottlingRate', { rate: PHONE_CPU_SLOWDOWN })
    const begun = performance.now()
    await page.keyboard.press('Control+k')
    await page.getByRole('option').first().waitFor()
    const firstUse_ms = performance.now() - begun
    const timer = await page.evaluateHandle(startTimingKeys)
    for (const query of QUERIES) {
      await page.keyboard.press('ControlOrMeta+a')
      await page.keyboard.type(query, { delay: 150 })
    }
    const times_ms = (await timer.jsonValue()).sort((a, b) => a - b)
    const [median_ms, p95_ms] = [median(times_ms), times_ms[Math.floor(0.95 * times_ms.length)]]
    note(
      { part: 'search', median_ms, p95_ms, firstUse_ms },
      `a keystroke takes ${median_ms.toFixed(0)} ms (95th percentile ${p95_ms.toFixed(0)} ms, target: ${TARGET_ms}), ` +
        `and the first use ${firstUse_ms.toFixed(0)} ms`,
    )
  })
}
