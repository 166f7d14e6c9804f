import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import type { OpenPdf } from './openPdfDocument.ts'
import { type PdfPageText, readTextOfPage } from './pageText.ts'
import { storedPdfFacts } from './pdfFacts.ts'
import { loadPdfBytes } from './pdfStorage.ts'
import type { LoadedPdfPage } from './renderPage.ts'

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

/** Makes sure that `storedPdfFacts` has the facts of a PDF, unless the PDF cannot be opened. */
export async function learnPdfFacts(file: string): Promise<void> {
  const opened = storedPdfFacts.read(file) ? undefined : await openPdf(file).catch(() => undefined)
  if (opened) storedPdfFacts.write(file, await (await import('./inspectPdf.ts')).inspectPdf(opened.document), false)
}

export async function loadPdfPage({ file, page }: PdfPageReference): Promise<LoadedPdfPage> {
  const { document } = await openPdf(file)
  if (page > document.numPages) throw new Error(`The PDF has no page ${page}.`)
  const loaded = await document.getPage(page).catch(() => {
    throw new Error(`Page ${page} of the PDF is damaged. Export the PDF again.`)
  })
  return { document, page: loaded }
}

/** Draws a page as large as it fits into a box of this many pixels. */
export async function renderPdfPage(pdf: PdfPageReference, box: ElementSize): Promise<HTMLCanvasElement> {
  const [loaded, { renderPage }] = await Promise.all([loadPdfPage(pdf), import('./renderPage.ts')])
  const { canvas } = await renderPage(loaded, box)
  // The decoded images of 200 pages would fill the memory.
  loaded.page.cleanup()
  return canvas
}

/** A changed digit in the smallest type still changes a picture of this size. */
const COMPARED_PICTURE_px = { width: 1280, height: 1280 } as const

/** Two pages look the same if their hashes are equal. Hashes from different browsers cannot be compared. */
export async function hashPictureOfPage(pdf: PdfPageReference): Promise<string> {
  const [canvas, { takePixels }] = await Promise.all([
    renderPdfPage(pdf, COMPARED_PICTURE_px),
    import('./renderPage.ts'),
  ])
  const { data } = takePixels(canvas)
  return bytesToHex(sha256(new Uint8Array(data.buffer)))
}

export const readPdfPage = async (pdf: PdfPageReference): Promise<PdfPageText> =>
  readTextOfPage((await loadPdfPage(pdf)).page)

export const readPdfPageText = async (pdf: PdfPageReference): Promise<readonly string[]> =>
  (await readPdfPage(pdf)).lines
