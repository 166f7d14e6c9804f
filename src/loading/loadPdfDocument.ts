import type { PDFDocumentLoadingTask, PDFDocumentProxy } from 'pdfjs-dist'
import { PDF_LIMITS } from '../engine/lecture/lectureSchema.ts'
import { formatCountWithSeparators } from '../engine/text/plural.ts'

const ENCRYPTED = 'The PDF is encrypted. Export it again without a password.'
const DAMAGED = 'The PDF is damaged or incomplete. Export or download it again.'

/** Waits until pdf.js has opened a PDF, and checks its limits. Rejects with a RangeError for the user. */
export async function loadPdfDocument(task: PDFDocumentLoadingTask): Promise<PDFDocumentProxy> {
  const document = await task.promise.catch(({ name }: Error) => {
    throw new RangeError(name === 'PasswordException' ? ENCRYPTED : DAMAGED)
  })
  if (document.numPages === 0) throw new RangeError('The PDF has no pages.')
  if (document.numPages > PDF_LIMITS.pages)
    throw new RangeError(
      `The PDF has ${formatCountWithSeparators(document.numPages, 'page')}, but the limit is ${PDF_LIMITS.pages}.`,
    )
  return document
}
