import { toBase64 } from '@exodus/bytes/base64.js'
import { strFromU8, unzipSync } from 'fflate'
import { PDFDocument } from 'pdf-lib'
import { PNG } from 'pngjs'
import { afterAll, expect, test } from 'vitest'
import { createHandoutPdf } from '../../../src/app/export/pdf/handoutPdf.ts'
import { createSlidesPdf } from '../../../src/app/export/pdf/slidesPdf.ts'
import { createSlideDeck } from '../../../src/app/export/slides.ts'
import { createPdf, text } from '../../support/pdfFiles.ts'
import { drawPages, readLines, startPdfJsInNode } from '../../support/pdfJsInNode.ts'

const SCREEN = { topic: 'Topic', headline: 'Headline', altText: 'The text of the page' }
const rasterizeText = () => expect.unreachable()

afterAll(startPdfJsInNode())

test.each([
  ['slides', createSlidesPdf],
  ['handout', createHandoutPdf],
])('the PDF %s have the searchable text of a page, and no second title', { tags: ['slow'] }, async (_, create) => {
  const [pdfPage] = await drawPages(await createPdf([{ content: text('Finger tables', 40, 200) }]))
  const file = await create('Lecture', [{ ...SCREEN, pdfPage }], rasterizeText)
  const [lines] = await readLines(file)
  expect(lines).toContain('Finger tables')
  for (const hidden of [SCREEN.topic, SCREEN.headline]) expect(lines.join()).not.toContain(hidden)
})

test('a PDF slide has the shape of the cropped and rotated page', { tags: ['slow'] }, async () => {
  const [pdfPage] = await drawPages(await createPdf([{ entries: { CropBox: [10, 20, 160, 220], Rotate: 270 } }]))
  const file = await createSlidesPdf('Lecture', [{ ...SCREEN, pdfPage }], rasterizeText)
  expect((await PDFDocument.load(file)).getPage(0).getSize()).toEqual({ width: 720, height: 540 })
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
