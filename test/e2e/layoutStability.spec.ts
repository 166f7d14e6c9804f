import { enterPresenterMode, expect, open, test } from './support/fixtures.ts'
import { labContents } from './support/labContents.ts'
import { findLayoutShifts } from './support/layoutShifts.ts'
import { withoutPainting } from './support/painting.ts'

// Checks that fixed elements do not move while a lecturer steps, and that all text is large enough for a lecture hall.
// `LAYOUT=all` checks every step.
test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 1920, height: 1080 } })

const steps = process.env.LAYOUT === 'all' ? Number.POSITIVE_INFINITY : 5

for (const { lab, places } of labContents) {
  test(`${lab} in presenter mode: no step moves a fixed element`, async ({ page }) => {
    const found: string[] = []
    for (const route of places) {
      await open(page, `#/${route}/0/x`)
      await expect(page.locator('main')).toHaveAttribute('data-recording', 'false')
      if (route === places[0]) await enterPresenterMode(page)
      const problems = await withoutPainting(page, () => page.evaluate(findLayoutShifts, { steps, smallest: 27 }))
      found.push(...problems.map((problem) => `${route}: ${problem}`))
    }
    expect(found).toEqual([])
  })
}
