import { CHORD_SLIDES, createDeck } from '../support/slideDecks.ts'
import { median, type NoteFigure } from './measure.ts'
import { withBuiltPage } from './page.ts'

const PRESSES = 30

/** Runs in the browser. Measures from each event until the frame after which the next page is on screen. */
function startTimingPages(type: string): number[] {
  const times_ms: number[] = []
  const shownPage = () => document.querySelector<HTMLElement>('[data-pdf-page]')?.dataset.pdfPage
  async function measure({ timeStamp }: Event) {
    const before = shownPage()
    do await new Promise(requestAnimationFrame)
    while (shownPage() === before)
    setTimeout(() => times_ms.push(performance.now() - timeStamp))
  }
  addEventListener(type, (event) => void measure(event), { capture: true, once: type === 'change' })
  return times_ms
}

/** Targets: the first page of 100 shows within 3 s, and the next page within 100 ms. `path` names another PDF. */
export async function benchmarkOwnSlides(note: NoteFigure, path?: string): Promise<void> {
  console.log('\nA PDF in Chromium')
  const slides = Array.from({ length: 100 }, (_, i) => CHORD_SLIDES[i % CHORD_SLIDES.length])
  const file = path ?? { name: 'slides.pdf', mimeType: 'application/pdf', buffer: await createDeck(slides) }
  await withBuiltPage(async (browser, url) => {
    const page = await browser.newPage({ viewport: { width: 1920, height: 1080 }, serviceWorkers: 'block' })
    await page.goto(`${url}#/teach`)
    await page.locator('main[data-ready="true"]').waitFor()
    const drops = await page.evaluateHandle(startTimingPages, 'change')
    await page.locator('input[type=file]').setInputFiles(file)
    await page.waitForFunction((times) => times.length > 0, drops)
    await page.getByRole('button', { name: 'Present', exact: true }).click()
    await page.locator('[data-mode="presenter"] [data-pdf-page="1"]').waitFor()
    const presses = await page.evaluateHandle(startTimingPages, 'keydown')
    for (let i = 0; i < PRESSES; i++) {
      // A lecturer speaks between two presses.
      await page.waitForTimeout(500)
      await page.keyboard.press('ArrowRight')
      await page.waitForFunction(([times, count]) => times.length > count, [presses, i] as const)
    }
    const [[first_ms], times_ms] = [await drops.jsonValue(), await presses.jsonValue()]
    const [median_ms, slowest_ms] = [median(times_ms), Math.max(...times_ms)]
    note(
      { part: 'slides', first_ms, median_ms, slowest_ms },
      `the first page shows after ${first_ms.toFixed(0)} ms (target: 3,000), and the next page after ` +
        `${median_ms.toFixed(0)} ms (slowest: ${slowest_ms.toFixed(0)} ms, target: 100)`,
    )
  })
}
