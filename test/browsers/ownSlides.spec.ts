import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { PNG } from 'pngjs'
import { selectors } from '../e2e/locators/browsers.ts'
import { box, createPdf, text } from '../support/pdfFiles.ts'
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

  test('an exported page has its picture and its visible text, but no covered text', async ({ app }) => {
    const content = `${text('Exercise', 40, 200)} ${text('Solution', 40, 100)} ${box(0, 30, 90, 200, 30)}`
    const stops = [{ title: 'Page', pdf: { file: 'a.pdf', page: 1 } }]
    const lecture = { schema: 'clusterscope-lecture/1', title: 'Covered', sections: [{ title: 'Slides', stops }] }
    const zip = zipSync({ 'lecture.json': strToU8(JSON.stringify(lecture)), 'a.pdf': await createPdf([{ content }]) })
    await app.open('teach')
    await app.dropFile('lecture.zip', Buffer.from(zip))
    await app.click(selectors.exportLecture)
    const parts = unzipSync(await app.download('pptx'))
    expect(strFromU8(parts['ppt/slides/slide1.xml'])).toContain('descr="Exercise"')
    const { data, width } = PNG.sync.read(Buffer.from(Object.entries(parts).find(([name]) => name.endsWith('.png'))[1]))
    const redAt = (x: number, y: number) => data[4 * (y * width + x)]
    expect([redAt(10, 10), redAt(600, 880)]).toEqual([255, 0])
  })
})
