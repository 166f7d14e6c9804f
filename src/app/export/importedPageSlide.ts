import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import { readPdfPageText, renderPdfPage } from '../pdf/pdfPages.ts'
import { loadPdfBytes } from '../pdf/pdfStorage.ts'
import type { ExportedScreen, ExportTarget } from './exportedScreen.ts'

const PAGE_IMAGE_px = { width: 2560, height: 1440 } as const
/** A PNG image with a longer `data:` URL usually has a photograph. Without JPEG, 200 such pages would need 500 MB. */
const MAX_PNG_LENGTH = 600_000
const JPEG_QUALITY = 0.9

/** Returns a page of the lecturer's PDF in the form that the file needs, with the page's text as alt text. */
export async function createImportedPageSlide(
  pdf: PdfPageReference,
  target: ExportTarget,
): Promise<Pick<ExportedScreen, 'altText' | 'pdfPage' | 'pageImage'>> {
  const altText = (await readPdfPageText(pdf)).join('\n') || undefined
  if (target === 'pdf') return { altText, pdfPage: { bytes: await loadPdfBytes(pdf.file), page: pdf.page } }
  const canvas = await renderPdfPage(pdf, PAGE_IMAGE_px)
  const { width, height } = canvas
  const png = canvas.toDataURL('image/png')
  const jpeg = png.length > MAX_PNG_LENGTH ? canvas.toDataURL('image/jpeg', JPEG_QUALITY) : png
  // Safari limits the memory of all canvases, and frees unused ones late.
  canvas.width = 0
  return { altText, pageImage: { src: jpeg.length < png.length ? jpeg : png, width, height } }
}
