// Firefox runs with CSS anchor positioning switched off. See drivers/firefox.ts.
import { INTRO_TOUR_ITEMS, TOUR_SCENARIO } from '../../src/app/tour/tourParts.ts'
import { selectors } from '../e2e/locators/browsers.ts'
import { VIEWPORT } from './drivers/driver.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'
import type { Region } from './support/imageDifference.ts'

/** In CSS pixels. */
const MAX_DISTANCE = 16

const distance = (a: Region, b: Region) =>
  Math.max(a.x - b.x - b.width, b.x - a.x - a.width, a.y - b.y - b.height, b.y - a.y - a.height)

inEachBrowser(() => {
  test('each note of the tour is on screen, beside the part that it describes', async ({ app }) => {
    await app.open(`chord/${TOUR_SCENARIO}`, { isFirstVisit: true })
    for (const { name, at, anchor } of INTRO_TOUR_ITEMS) {
      while ((await app.step()) < at) await app.stepWith('ArrowRight')
      await app.settle()
      const note = await app.rect(selectors.tourNote(name))
      expect(Math.min(note.x, note.y), name).toBeGreaterThanOrEqual(0)
      expect(note.x + note.width, name).toBeLessThanOrEqual(VIEWPORT.width)
      expect(note.y + note.height, name).toBeLessThanOrEqual(VIEWPORT.height)
      const anchors = await app.evaluate(
        (selector) =>
          [...document.querySelectorAll(selector)].map((item) => item.getBoundingClientRect().toJSON() as Region),
        anchor,
      )
      const nearest = Math.min(...anchors.map((anchor) => Math.abs(distance(note, anchor))))
      expect(nearest, name).toBeLessThanOrEqual(MAX_DISTANCE)
    }
  })
})
