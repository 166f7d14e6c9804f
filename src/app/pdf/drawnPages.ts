import type { PdfPageReference } from '../../engine/lecture/lecture.ts'
import type { ElementSize } from '../../ui/hooks/useElementSize.ts'
import { renderPdfPage } from './pdfPages.ts'

/** The page on screen and its neighbors. Each takes up to 33 MB on a 4K display. */
const MAX_KEPT_PAGES = 6

/** Ordered from the least to the most recently used. */
const drawn = new Map<string, Promise<HTMLCanvasElement>>()

/** Like `renderPdfPage`, but keeps the last pages, so that the next page can be drawn before the lecturer asks for it. */
export function drawPdfPageOnce(pdf: PdfPageReference, box: ElementSize): Promise<HTMLCanvasElement> {
  const key = [pdf.file, pdf.page, box.width, box.height].join()
  const drawing = drawn.get(key) ?? renderPdfPage(pdf, box)
  drawn.delete(key)
  drawn.set(key, drawing)
  drawing.catch(() => drawn.delete(key))
  for (const old of [...drawn.keys()].slice(0, -MAX_KEPT_PAGES)) drawn.delete(old)
  return drawing
}

export function copyToCanvas(source: HTMLCanvasElement, target: HTMLCanvasElement | null): void {
  if (target === null) return
  Object.assign(target, { width: source.width, height: source.height })
  target.getContext('2d')?.drawImage(source, 0, 0)
}
