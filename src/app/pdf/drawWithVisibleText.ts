import { OPS } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { fieldsOf } from '../../engine/text/fields.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { EXPORT_AUTHOR_NAME } from '../export/exportedScreen.ts'
import { isPainting, type PdfOperation } from './commentFilter.ts'
import { type GlyphRun, listGlyphRuns, type PageGlyph } from './pageGlyphs.ts'
import { type LoadedPdfPage, readPixels, renderPage, takePixels } from './renderPage.ts'
import { findVisibleGlyphs, isInPicture } from './visibleGlyphs.ts'

/** The text of a page that we have made is invisible, but was checked then. A box on top would be a second shape. */
async function isUntouchedStudentPage({ document }: LoadedPdfPage, operations: readonly PdfOperation[]) {
  const shapes = operations.filter((operation) => isPainting(operation) && operation.code !== OPS.showText)
  return (
    shapes.length === 1 &&
    shapes[0]?.code === OPS.paintImageXObject &&
    fieldsOf((await document.getMetadata()).info).Producer === EXPORT_AUTHOR_NAME
  )
}

interface PageWithText {
  readonly canvas: HTMLCanvasElement
  readonly pixels: ImageData
  /** All text of the page. */
  readonly runs: readonly GlyphRun[]
  /** The part of that text that can be read in the picture. */
  readonly glyphs: readonly PageGlyph[]
}

export async function drawWithVisibleText(loaded: LoadedPdfPage, box: ElementSize): Promise<PageWithText> {
  try {
    const { canvas, operations, transform } = await renderPage(loaded, box)
    const pixels = readPixels(canvas)
    const runs = listGlyphRuns(operations, transform, (name) => loaded.page.commonObjs.get(name) ?? {})
    const drawWithout = async (omitted: ReadonlySet<number>) =>
      takePixels((await renderPage(loaded, box, (index) => omitted.has(index))).canvas)
    const glyphs = (await isUntouchedStudentPage(loaded, operations))
      ? runs.flatMap((run) => run.glyphs).filter((glyph) => isInPicture(glyph, pixels))
      : await findVisibleGlyphs(runs, pixels, drawWithout)
    return { canvas, pixels, runs, glyphs }
  } finally {
    loaded.page.cleanup()
  }
}
