import { unzipSync } from 'fflate'
import { PNG } from 'pngjs'
import { selectors } from '../e2e/locators/browsers.ts'
import type { App } from './support/app.ts'
import { expect, inEachBrowser, test } from './support/fixtures.ts'
import type { Region } from './support/imageDifference.ts'
import { expectSameImage } from './support/visualComparison.ts'

const EXPORT_SCALE = 2
/** In CSS pixels. A space with the margins of the letters beside it is about 9 px wide. */
const MAX_GAP = 12

/** Returns the width of the widest run of blank pixel columns between the first and the last letter in a region. */
function widestGap(file: Buffer, { x, y, width, height }: Region): number {
  const image = PNG.sync.read(file)
  const range = (start: number, length: number) =>
    Array.from({ length: Math.floor(EXPORT_SCALE * length) }, (_, i) => Math.round(EXPORT_SCALE * start) + i)
  const rows = range(y, height)
  const isInked = (column: number, row: number) => {
    const offset = 4 * (row * image.width + column)
    return Math.min(...image.data.subarray(offset, offset + 3)) < 245
  }
  const inked = range(x, width).filter((column) => rows.some((row) => isInked(column, row)))
  expect(inked.length).toBeGreaterThan(0)
  return Math.max(...inked.map((column, i) => column - (inked[i - 1] ?? column))) / EXPORT_SCALE
}

const LECTURE = {
  schema: 'clusterscope-lecture/1',
  title: 'Joins',
  sections: [
    { title: 'Rings', stops: [{ title: 'Join', scenario: 'chord-join-50', beats: [{ at: 'end', claim: 'Done.' }] }] },
  ],
}

async function exportSlidePicture(app: App): Promise<Buffer> {
  await app.open('teach')
  await app.dropFile('lecture.json', Buffer.from(JSON.stringify(LECTURE)))
  await app.click(selectors.exportLecture)
  const pictures = unzipSync(await app.download('pptx'), { filter: ({ name }) => name.endsWith('.png') })
  expect(Object.keys(pictures)).toHaveLength(1)
  return Buffer.from(Object.values(pictures)[0])
}

inEachBrowser(() => {
  test('the picture of an exported lecture looks as in Chromium', async ({ app, reference }) => {
    const exportBoth = () => Promise.all([exportSlidePicture(app), exportSlidePicture(reference)])
    await expectSameImage('slide', exportBoth, { blockSize: 64, tolerance: 45 })
  })

  test('an exported sentence has no gaps between its parts', async ({ app }) => {
    // The sentence of this step has a long stretch of plain text before a glossary term.
    await app.open('chord/chord-join-50/9/x')
    const [stage, sentence] = [await app.rect(selectors.stage), await app.rect(selectors.narration)]
    const firstLine = { x: sentence.x - stage.x, y: sentence.y - stage.y, width: sentence.width, height: 26 }
    const gap = widestGap(await app.exportPng(), firstLine)
    expect(gap).toBeLessThanOrEqual(MAX_GAP)
  })
})
