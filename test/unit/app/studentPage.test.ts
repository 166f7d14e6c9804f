// @module-tag slow

import { PDFDocument } from 'pdf-lib'
import { PNG } from 'pngjs'
import { describe, expect, test } from 'vitest'
import { formatPictureUrl } from '../../../src/app/pdf/pagePicture.ts'
import { createStudentPdf } from '../../../src/app/pdf/studentPdf.ts'
import { box, createPdf, type TestPage, text } from '../../support/pdfFiles.ts'
import { drawPages, inspect, readLines } from '../../support/pdfJsInNode.ts'

const share = async (pdf: Uint8Array) => createStudentPdf(await drawPages(pdf))
const readShared = async (page: TestPage) => (await readLines(await share(await createPdf([page]))))[0]

/** Returns the color at a point of the page. */
async function readColor(page: TestPage, x: number, y: number) {
  const [{ picture }] = await drawPages(await createPdf([page]))
  const { data, width } = PNG.sync.read(Buffer.from(formatPictureUrl(picture).split(',')[1], 'base64'))
  const at = 4 * (Math.round(((270 - y) * width) / 480) * width + Math.round((x * width) / 480))
  return [...data.subarray(at, at + 3)]
}

const SHOWN = text('Exercise 1: find key 54.', 40, 200)
const SECRET = text('SECRET', 40, 100)
const COVER = box(0, 30, 90, 200, 30)

describe('the text that students get', () => {
  test.each<[string, TestPage]>([
    ['under a black box', { content: `${SECRET} ${COVER}` }],
    ['under a white box', { content: `${SECRET} ${box(1, 30, 90, 200, 30)}` }],
    ['under a box that leaves its lower edge free', { content: `${SECRET} ${box(0, 30, 102, 200, 30)}` }],
    ['under a box that leaves its first letter free', { content: `${SECRET} ${box(0, 52, 90, 200, 30)}` }],
    ['under a box that is an annotation', { content: SECRET, annotations: [{ type: 'Square', draws: COVER }] }],
    ['under the background of a typed comment', { content: SECRET, annotations: [{ type: 'FreeText', draws: COVER }] }],
    ['in a typed comment', { annotations: [{ type: 'FreeText', draws: SECRET }] }],
    ['in a pop-up note', { annotations: [{ type: 'Text', draws: SECRET }] }],
    ['outside the page, as in a Beamer overlay', { content: `q 1 0 0 1 2000 2000 cm ${SECRET} Q` }],
    ['outside the crop box', { content: SECRET, entries: { CropBox: [0, 150, 480, 270] } }],
    ['outside a clipping path', { content: `q 0 0 9 9 re W n ${SECRET} Q` }],
    ['in the color of the background', { content: `1 g ${SECRET}` }],
    ['that is transparent', { content: `/Transparent gs ${SECRET}` }],
    ['that is invisible', { content: `3 Tr ${SECRET}` }],
    ['that is too small to read', { content: text('SECRET', 40, 100, 0.5) }],
    ['in a hidden layer', { content: `/OC /Hidden BDC ${SECRET} EMC` }],
    ['in a covered group', { content: `/Form Do ${box(1, 0, 0, 480, 150)}`, form: SECRET }],
  ])('lacks text %s', async (_, page) => {
    expect(await readShared({ ...page, content: `${SHOWN} ${page.content ?? ''}` })).toEqual([
      'Exercise 1: find key 54.',
    ])
  })

  test('has the text on a box, and not the text below that box', async () => {
    const content = `${text('Answer 42', 40, 100)} ${box(1, 30, 90, 200, 30)} ${text('Answer 48', 40, 100)}`
    expect(await readShared({ content })).toEqual(['Answer 48'])
  })

  test('has the free words of a line', async () => {
    const content = `${text('The answer is SECRET here', 40, 100)} ${box(0, 141, 90, 70, 30)}`
    expect(await readShared({ content })).toEqual(['The answer is here'])
  })

  test.each<[string, TestPage]>([
    ['in a group', { content: '/Form Do', form: text('two words', 40, 100) }],
    ['on a rotated page', { content: text('two words', 40, 100), entries: { Rotate: 90 } }],
    ['in white on black', { content: `${COVER} 1 g ${text('two words', 40, 100)}` }],
    ['in pieces', { content: 'BT /Sans 16 Tf 90 Tz 1 Tc 20 TL 40 120 Td T* [(t) 20 (wo) -400] TJ (words) Tj ET' }],
    [
      'under a highlight',
      {
        content: text('two words', 40, 100),
        annotations: [{ type: 'Highlight', draws: '/Multiply gs 1 1 0 rg 30 90 200 30 re f' }],
      },
    ],
  ])('has text %s', async (_, page) => {
    expect(await readShared(page)).toEqual(['two words'])
  })

  test('stays when a student shares the lecture again, unless it has been covered since', async () => {
    const shared = await share(await createPdf([{ content: SHOWN }]))
    expect(await readLines(await share(shared))).toEqual([['Exercise 1: find key 54.']])
    const edited = await PDFDocument.load(shared, { updateMetadata: false })
    edited.getPage(0).drawRectangle({ x: 0, y: 0, width: 960, height: 540 })
    expect(await readLines(await share(await edited.save()))).toEqual([[]])
  })
})

describe('the picture that students get', () => {
  test.each([
    ['Square', [0, 0, 0]],
    ['Ink', [0, 0, 0]],
    ['Text', [255, 255, 255]],
    ['FileAttachment', [255, 255, 255]],
  ])('shows an annotation of the type %s as %j', async (type, color) => {
    expect(await readColor({ annotations: [{ type, draws: COVER }] }, 100, 100)).toEqual(color)
  })

  test('has only the background of a typed comment', async () => {
    const draws = `${box(0.8, 30, 90, 200, 30)} ${box(0, 90, 95, 20, 20)}`
    expect(await readColor({ annotations: [{ type: 'FreeText', draws }] }, 100, 100)).toEqual([204, 204, 204])
  })
})

test('a page reports a heading that cannot be read', async () => {
  const heading = text('SECRET', 40, 95, 30)
  const pages = await drawPages(await createPdf([{ content: heading }, { content: `${SHOWN} ${heading} ${COVER}` }]))
  expect(pages.map(({ hasHiddenTitle }) => hasHiddenTitle)).toEqual([false, true])
})

test('text gets a palette, and a gradient keeps all its colors', async () => {
  const stripes = Array.from({ length: 240 }, (_, i) => `${i / 240} 0.5 1 rg ${2 * i} 0 3 270 re f`).join(' ')
  const pages = await drawPages(await createPdf([{ content: SHOWN }, { content: stripes }]))
  expect(pages.map(({ picture }) => picture.palette !== undefined)).toEqual([true, false])
  expect(await readColor({ content: stripes }, 121, 100)).toEqual([64, 128, 255])
})

test.each<[string, TestPage[], boolean]>([
  ['only visible text', [{ content: SHOWN }], false],
  ['covered text', [{ content: `${SHOWN} ${SECRET} ${COVER}` }], true],
  ['text that a later overlay shows', [{ content: `1 0 0 1 2000 2000 cm ${SECRET}` }, { content: SECRET }], false],
  ['a comment', [{ annotations: [{ type: 'Text', draws: '' }] }], true],
])('a PDF with %s is inspected for hidden content', async (_, pages, hasHiddenContent) => {
  expect(await inspect(await createPdf(pages))).toEqual({ pageCount: pages.length, hasHiddenContent })
})
