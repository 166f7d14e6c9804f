import { drawWithVisibleText } from './drawWithVisibleText.ts'
import type { PdfFacts } from './pdfFacts.ts'
import type { LoadedPdfPage } from './renderPage.ts'
import { isLetterOrDigit } from './visibleGlyphs.ts'

/** A quarter of the pixels of the students' picture still shows the smallest type. */
const PICTURE_px = { width: 1280, height: 1280 } as const

/** The annotations that neither say nor cover anything. */
const HARMLESS_TYPES: ReadonlySet<string> = new Set(['Link', 'Widget'])

async function hasHiddenContent(document: LoadedPdfPage['document']): Promise<boolean> {
  if ((await document.getAttachments()) !== null) return true
  const [shownLines, hiddenLines] = [new Set<string>(), new Set<string>()]
  for (let number = 1; number <= document.numPages; number++) {
    const page = await document.getPage(number)
    if ((await page.getAnnotations()).some(({ subtype }) => !HARMLESS_TYPES.has(subtype))) return true
    const { canvas, runs, glyphs } = await drawWithVisibleText({ document, page }, PICTURE_px)
    canvas.width = 0
    const visible = new Set(glyphs)
    for (const run of runs) {
      const letters = run.glyphs.filter(isLetterOrDigit)
      const lines = letters.every((letter) => visible.has(letter)) ? shownLines : hiddenLines
      lines.add(letters.map(({ text }) => text).join(''))
    }
  }
  // The first overlay of a Beamer slide hides the lines that the later overlays show.
  return !hiddenLines.isSubsetOf(shownLines)
}

/** Finds out whether a PDF holds more than its pages show. A PDF with a damaged page may do so. */
export const inspectPdf = async (document: LoadedPdfPage['document']): Promise<PdfFacts> => ({
  pageCount: document.numPages,
  hasHiddenContent: await hasHiddenContent(document).catch(() => true),
})
