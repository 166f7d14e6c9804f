import { OPS, type PDFDocumentProxy, type PDFPageProxy } from 'pdfjs-dist/legacy/build/pdf.mjs'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { createCommentFilter, type PdfOperation } from './commentFilter.ts'

export interface LoadedPdfPage {
  readonly document: PDFDocumentProxy
  readonly page: PDFPageProxy
}

export interface RenderedPage {
  readonly canvas: HTMLCanvasElement
  /** Maps the coordinates of the page to pixels. */
  readonly transform: readonly number[]
  /** The operations that have drawn the page. */
  readonly operations: readonly PdfOperation[]
}

interface CanvasFactory {
  create(width: number, height: number): { readonly canvas: HTMLCanvasElement }
}

/**
 * Draws a page as a PDF viewer does, but without comments, as large as it fits into a box of this many pixels. The
 * teacher's screen and the students' picture both come from this function.
 *
 * @param omitsText gets the index of each `showText` operation among those of the page.
 */
export async function renderPage(
  { document, page }: LoadedPdfPage,
  box: ElementSize,
  omitsText?: (index: number) => boolean,
): Promise<RenderedPage> {
  const { width, height } = page.getViewport({ scale: 1 })
  const viewport = page.getViewport({ scale: Math.min(box.width / width, box.height / height) })
  const [pixelWidth = 1, pixelHeight = 1] = [viewport.width, viewport.height].map((side) => Math.round(side) || 1)
  const { canvas } = (document.canvasFactory as CanvasFactory).create(pixelWidth, pixelHeight)
  const isPartOfPage = createCommentFilter(await page.getAnnotations())
  const operations: PdfOperation[] = []
  let textCount = 0
  await page.render({
    canvas,
    viewport,
    operationsFilter(index, { fnArray, argsArray }) {
      const operation = { code: fnArray[index] ?? 0, args: argsArray[index] ?? [] }
      if (!isPartOfPage(operation) || (operation.code === OPS.showText && omitsText?.(textCount++))) return false
      operations.push(operation)
      return true
    },
  }).promise
  return { canvas, transform: viewport.transform, operations }
}

/** Returns the pixels of a canvas, and frees it. Safari limits the memory of all canvases, and frees unused ones late. */
export function takePixels(canvas: HTMLCanvasElement): ImageData {
  const pixels = readPixels(canvas)
  canvas.width = 0
  return pixels
}

export function readPixels(canvas: HTMLCanvasElement): ImageData {
  const pixels = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height)
  if (pixels === undefined) throw new Error('The browser has no memory left to draw the page.')
  return pixels
}
