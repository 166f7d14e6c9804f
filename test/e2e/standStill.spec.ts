import { everyRun } from './support/everyRun.ts'
import { expect, open, present, test } from './support/fixtures.ts'
import { withoutPainting } from './support/painting.ts'
import { findMoved } from './support/standStill.ts'

// Checks that fixed elements do not move while a lecturer steps, and that all text is large enough for a lecture hall.
// `LAYOUT=all` checks every step.
test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1920, height: 1080 } })

const steps = process.env.LAYOUT === 'all' ? Number.POSITIVE_INFINITY : 5

for (const { lab, places } of everyRun) {
  test(`${lab} in presenter mode: no step moves a fixed element`, async ({ page }) => {
    const found: string[] = []
    for (const place of places) {
      await open(page, `#/${place}/0/x`)
      await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
      if (place === places[0]) await present(page)
      const faults = await withoutPainting(page, () => page.evaluate(findMoved, { steps, smallest: 27 }))
      found.push(...faults.map((fault) => `${place}: ${fault}`))
    }
    expect(found).toEqual([])
  })
}
