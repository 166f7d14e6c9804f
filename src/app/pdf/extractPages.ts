import { PDFDocument } from 'pdf-lib'
import { PdfPageCopier } from './PdfPageCopier.ts'

/**
 * Returns a PDF that holds only what the given pages draw, in the given order. It has no annotations, attachments,
 * scripts or metadata. The same arguments always give the same bytes.
 *
 * @param pages the first page has the number 1.
 */
export async function extractPages(bytes: Uint8Array, pages: readonly number[]): Promise<Uint8Array<ArrayBuffer>> {
  const file = await PDFDocument.create({ updateMetadata: false })
  const copier = await PdfPageCopier.open(bytes, file)
  for (const page of pages) copier.appendPage(page)
  return (await file.save({ addDefaultPage: false, objectsPerTick: 1_000 })) as Uint8Array<ArrayBuffer>
}
