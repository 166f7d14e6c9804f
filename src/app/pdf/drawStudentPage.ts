import { OPS } from 'pdfjs-dist/legacy/build/pdf.mjs'
import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import { fieldsOf } from '../../engine/text/fields.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import { EXPORT_AUTHOR_NAME } from '../export/exportedScreen.ts'
import { isPainting, type PdfOperation } from './commentFilter.ts'
import { listGlyphRuns, type PageGlyph } from './pageGlyphs.ts'
import { compressPage } from './pagePicture.ts'
import { readTextOfPage } from './pageText.ts'
import { loadPdfPage } from './pdfPages.ts'
import { type LoadedPdfPage, readPixels, renderPage, takePixels } from './renderPage.ts'
import type { StudentPage } from './studentPage.ts'
import { findVisibleGlyphs, isInPicture } from './visibleGlyphs.ts'

const LONG_SIDE_px = 2560
const SHORT_SIDE_px = 1440

/** The text of a page that we have made is invisible, but was checked then. A box on top would be a second shape. */
async function isUntouchedStudentPage({ document }: LoadedPdfPage, operations: readonly PdfOperation[]) {
  const shapes = operations.filter((operation) => isPainting(operation) && operation.code !== OPS.showText)
  return (
    shapes.length === 1 &&
    shapes[0]?.code === OPS.paintImageXObject &&
    fieldsOf((await document.getMetadata()).info).Producer === EXPORT_AUTHOR_NAME
  )
}

const toLetters = (text: string): string[] => text.normalize('NFKD').match(/[\p{L}\p{N}]/gu) ?? []

function hasText(glyphs: readonly PageGlyph[], text: string): boolean {
  const letters = toLetters(glyphs.map((glyph) => glyph.text).join(''))
  // Arabic and Hebrew are drawn from their last letter to their first.
  return [letters, letters.toReversed()].some((order) => order.join('').includes(toLetters(text).join('')))
}

/** A teacher often exports several formats in a row. The oldest page comes first. */
const drawnPages = new Map<string, StudentPage>()
const MAX_KEPT_bytes = 100_000_000

/** Draws a page for students. Rejects with a message for the user. */
export async function drawStudentPage(pdf: PdfPageReference): Promise<StudentPage> {
  const key = `${pdf.file}/${pdf.page}`
  const page = drawnPages.get(key) ?? (await drawLoadedPage(await loadPdfPage(pdf)))
  drawnPages.set(key, page)
  let keptBytes = sumOverItems([...drawnPages.values()], ({ picture }) => picture.bytes.length)
  for (const [oldKey, { picture }] of drawnPages) {
    if (keptBytes <= MAX_KEPT_bytes) break
    drawnPages.delete(oldKey)
    keptBytes -= picture.bytes.length
  }
  return page
}

export async function drawLoadedPage(loaded: LoadedPdfPage): Promise<StudentPage> {
  const { width, height } = loaded.page.getViewport({ scale: 1 })
  const box =
    width >= height ? { width: LONG_SIDE_px, height: SHORT_SIDE_px } : { width: SHORT_SIDE_px, height: LONG_SIDE_px }
  const { canvas, operations, transform } = await renderPage(loaded, box)
  try {
    const pixels = readPixels(canvas)
    const runs = listGlyphRuns(operations, transform, (name) => loaded.page.commonObjs.get(name) ?? {})
    const drawWithout = async (omitted: ReadonlySet<number>) =>
      takePixels((await renderPage(loaded, box, (index) => omitted.has(index))).canvas)
    const isChecked = await isUntouchedStudentPage(loaded, operations)
    const [picture, glyphs, { title }] = await Promise.all([
      compressPage(canvas, pixels),
      isChecked
        ? runs.flatMap((run) => run.glyphs).filter((glyph) => isInPicture(glyph, pixels))
        : findVisibleGlyphs(runs, pixels, drawWithout),
      readTextOfPage(loaded.page),
    ])
    return { picture, glyphs, hasHiddenTitle: !hasText(glyphs, title) }
  } finally {
    canvas.width = 0
    loaded.page.cleanup()
  }
}
