// Details of the page of a run that are too small for the comparisons in labs.spec.ts.
import { selectors } from '../e2e/locators/browsers.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'
import { expectSameScreen } from './support/visualComparison.ts'

inEachBrowser(() => {
  test('the timeline, arrowheads and glossary terms look as in Chromium', async ({ app, reference }) => {
    await Promise.all([app, reference].map((item) => item.open('chord/chord-join-50/9/x')))

    await test.step('the hidden table of events draws nothing on the timeline', async () => {
      const region = await reference.rect(selectors.timeline)
      await expectSameScreen('timeline', app, reference, { blockSize: 24, tolerance: 18, region })
    })

    await test.step('a dashed arrow has a solid head', async () => {
      // The arrow's whole box contains text, whose pixels differ between browsers. Compare only the head.
      await reference.waitFor(selectors.predecessorArrow)
      const region = await reference.evaluate((selector) => {
        const arrow = document.querySelector(selector) as SVGPathElement
        const { x, y } = arrow.getPointAtLength(arrow.getTotalLength() - 4).matrixTransform(arrow.getScreenCTM())
        return { x: x - 12, y: y - 12, width: 24, height: 24 }
      }, selectors.predecessorArrow)
      await expectSameScreen('arrowhead', app, reference, { blockSize: 6, tolerance: 30, region })
    })

    await test.step('a glossary term is underlined', async () => {
      await app.waitFor(selectors.term)
      const line = await app.evaluate(
        (selector) => getComputedStyle(document.querySelector(selector) as Element).textDecorationLine,
        selectors.term,
      )
      expect(line).toBe('underline')
    })
  })
})
