import { expect, open, test } from './support/fixtures.ts'
import { lastStep } from './support/stepping.ts'

test.use({
  preferences: { sidePanel: 'State' },
  contextOptions: { reducedMotion: 'no-preference' },
})

test('animated stepping never displays the routine steps that it skips', async ({ page }) => {
  await open(page, '#/mesos/mesos-blue-file/16')
  // The recording also changes attributes, so the observer would note the first step.
  await lastStep(page)
  await page.evaluate(() => {
    const main = document.querySelector('main') as HTMLElement
    const seen = new Set<string>()
    const note = () => seen.add(main.dataset.step ?? '')
    new MutationObserver(note).observe(main, { attributes: true })
    Object.assign(window, { stepsSeen: seen })
  })
  const stops: string[] = []
  for (let i = 0; i < 8; i++) {
    const before = await page.locator('main').getAttribute('data-step')
    await page.keyboard.press('ArrowRight')
    await expect(page.locator('main')).not.toHaveAttribute('data-step', before as string)
    stops.push((await page.locator('main').getAttribute('data-step')) as string)
  }
  // There are routine steps between the stops, and none of them was displayed.
  expect(Number(stops.at(-1)) - 16).toBeGreaterThan(8)
  const seen = await page.evaluate(() => [...(window as unknown as { stepsSeen: Set<string> }).stepsSeen])
  expect(seen).toEqual(stops)
})
