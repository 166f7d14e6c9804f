import type { PDFPageProxy } from 'pdfjs-dist'
import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import type { OpenPdf } from './openPdfDocument.ts'
import { type PdfPageText, readPageText } from './pageText.ts'
import { loadPdfBytes } from './pdfStorage.ts'

/** The value of pdf.js's `AnnotationMode.DISABLE`. The class sees a page as the students get it. */
const WITHOUT_ANNOTATIONS = 0

const openPdfs = new Map<string, Promise<OpenPdf>>()

function openPdf(file: string): Promise<OpenPdf> {
  const known = openPdfs.get(file)
  if (known !== undefined) return known
  const opening = Promise.all([import('./openPdfDocument.ts'), loadPdfBytes(file)]).then(
    ([{ openPdfDocument }, bytes]) => openPdfDocument(bytes),
  )
  openPdfs.set(file, opening)
  opening.catch(() => openPdfs.delete(file))
  return opening
}

/** Ends the worker of a PDF. The next use opens the PDF again. */
export function closePdf(file: string): void {
  openPdfs.get(file)?.then(
    ({ close }) => close(),
    () => undefined,
  )
  openPdfs.delete(file)
}

export const countPdfPages = async (file: string): Promise<number> => (await openPdf(file)).document.numPages

async function loadPage({ file, page }: PdfPageReference): Promise<PDFPageProxy> {
  const { document } = await openPdf(file)
  if (page > document.numPages) throw new Error(`The PDF has no page ${page}.`)
  return document.getPage(page).catch(() => {
    throw new Error(`Page ${page} of the PDF is damaged. Export the PDF again.`)
  })
}

/** Draws a page as large as it fits into a box of this many pixels. */
export async function renderPdfPage(pdf: PdfPageReference, box: ElementSize): Promise<HTMLCanvasElement> {
  const page = await loadPage(pdf)
  const { width, height } = page.getViewport({ scale: 1 })
  const viewport = page.getViewport({ scale: Math.min(box.width / width, box.height / height) })
  const canvas = document.createElement('canvas')
  canvas.width = Math.max(1, Math.round(viewport.width))
  canvas.height = Math.max(1, Math.round(viewport.height))
  const task = page.render({ canvas, viewport, annotationMode: WITHOUT_ANNOTATIONS })
  await task.promise
  // The decoded images of 200 pages would fill the memory.
  page.cleanup()
  return canvas
}

export async function readPdfPage(pdf: PdfPageReference): Promise<PdfPageText> {
  const { items } = await (await loadPage(pdf)).getTextContent()
  return readPageText(items.filter((item) => 'str' in item))
}

export const readPdfPageText = async (pdf: PdfPageReference): Promise<readonly string[]> =>
  (await readPdfPage(pdf)).lines
