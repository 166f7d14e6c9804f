import { selectors } from '../e2e/locators/browsers.ts'
import { CHORD_SLIDES, createDeck } from '../support/slideDecks.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'

inEachBrowser(() => {
  test('a dropped PDF is presented', async ({ app }) => {
    await app.open('teach')
    await app.dropFile('slides.pdf', await createDeck(CHORD_SLIDES))
    await app.waitFor('canvas[data-pdf-page="1"]')
    await app.click(selectors.presentDraft)
    await app.waitFor(`${selectors.presenterMode} canvas[data-pdf-page="1"]`)
    await app.driver.press('ArrowRight')
    await app.waitFor('canvas[data-pdf-page="2"]')
    const topLeft = await app.evaluate(() => {
      const canvas = document.querySelector('canvas[data-pdf-page]') as HTMLCanvasElement
      return [...(canvas.getContext('2d')?.getImageData(5, 5, 1, 1).data ?? [])]
    })
    expect(topLeft).toEqual([0, 0, 255, 255])
  })
})
