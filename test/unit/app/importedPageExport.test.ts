import { toBase64 } from '@exodus/bytes/base64.js'
import { strFromU8, unzipSync } from 'fflate'
import { degrees, PDFDocument } from 'pdf-lib'
import { PNG } from 'pngjs'
import { expect, test } from 'vitest'
import { createHandoutPdf } from '../../../src/app/export/pdf/handoutPdf.ts'
import { createSlidesPdf } from '../../../src/app/export/pdf/slidesPdf.ts'
import { createSlideDeck } from '../../../src/app/export/slides.ts'
import { createDeckWithSecrets, dumpPdfObjects } from '../../support/pdfFiles.ts'

const SCREEN = { topic: 'Topic', headline: 'Headline', altText: 'The text of the page' }
const rasterizeText = () => expect.unreachable()
const toHex = (text: string) => Buffer.from(text).toString('hex').toUpperCase()

test.each([
  ['slides', createSlidesPdf],
  ['handout', createHandoutPdf],
])('the PDF %s embed the shown pages once, without a second title', async (_, create) => {
  const bytes = await (await createDeckWithSecrets()).save()
  const screens = [1, 3, 1].map((page) => ({ ...SCREEN, pdfPage: { bytes, page } }))
  const dump = await dumpPdfObjects(await create('Lecture', screens, rasterizeText))
  expect(dump.match(/\(SHOWN-\w+\) Tj/g)).toEqual(['(SHOWN-first) Tj', '(SHOWN-third) Tj', '(SHOWN-first) Tj'])
  expect(dump.match(/SHOWN-in-form/g)).toHaveLength(1)
  for (const text of ['SECRET', toHex(SCREEN.topic), toHex(SCREEN.headline)]) expect(dump).not.toContain(text)
})

test('a PDF slide has the shape of the cropped and rotated page', async () => {
  const deck = await PDFDocument.create()
  const page = deck.addPage([500, 500])
  page.setCropBox(10, 20, 300, 400)
  page.setRotation(degrees(-90))
  const screens = [{ ...SCREEN, pdfPage: { bytes: await deck.save(), page: 1 } }]
  const file = await createSlidesPdf('Lecture', screens, rasterizeText)
  expect((await PDFDocument.load(file)).getPage(0).getSize()).toEqual({ width: 720, height: 540 })
  expect(await dumpPdfObjects(file)).toContain('/Matrix [ 0 1 -1 0 420 -10 ]')
})

test('in PowerPoint, the picture of a page fills its slide and has alt text', { tags: ['slow'] }, async () => {
  const size = { width: 16, height: 9 }
  const png = PNG.sync.write(new PNG(size))
  const pageImage = { ...size, src: `data:image/png;base64,${toBase64(png)}` }
  const parts = unzipSync(await createSlideDeck('Lecture', [{ ...SCREEN, pageImage }]))
  const slide = strFromU8(parts['ppt/slides/slide1.xml'] as Uint8Array)
  expect(slide).toContain(`descr="${SCREEN.altText}"`)
  expect(slide).toContain('<a:ext cx="12192000" cy="6858000"/>')
  expect(slide).not.toContain(SCREEN.topic)
  expect(Object.values(parts).some((bytes) => png.equals(bytes))).toBe(true)
})
