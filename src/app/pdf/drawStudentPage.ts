import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import { sumOverItems } from '../../protocols/collections.ts'
import { drawWithVisibleText } from './drawWithVisibleText.ts'
import type { PageGlyph } from './pageGlyphs.ts'
import { compressPage } from './pagePicture.ts'
import { readTextOfPage } from './pageText.ts'
import { loadPdfPage } from './pdfPages.ts'
import type { LoadedPdfPage } from './renderPage.ts'
import type { StudentPage } from './studentPage.ts'

const LONG_SIDE_px = 2560
const SHORT_SIDE_px = 1440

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
  const [{ canvas, pixels, glyphs }, { title }] = await Promise.all([
    drawWithVisibleText(loaded, box),
    readTextOfPage(loaded.page),
  ])
  const picture = await compressPage(canvas, pixels)
  canvas.width = 0
  return { picture, glyphs, hasHiddenTitle: !hasText(glyphs, title) }
}
