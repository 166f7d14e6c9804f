import { fromBase64 } from '@exodus/bytes/base64.js'
import { unzipSync } from 'fflate'
import { getDocument, type PDFDocumentProxy, PDFWorker, VerbosityLevel } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { PDF_LIMITS } from '../../engine/lecture/lectureSchema.ts'
import { formatCountWithSeparators } from '../../engine/text/plural.ts'

const ENCRYPTED = 'The PDF is encrypted. Export it again without a password or restrictions.'
const DAMAGED = 'The PDF is damaged or incomplete. Export or download it again.'

/** Gives pdf.js its data files from the app's own bundle, so that a PDF never causes a request. */
class BundledDataFactory {
  async fetch({ filename }: { filename: string }): Promise<Uint8Array> {
    const zip = fromBase64((await import('virtual:pdf-data')).default)
    const data = unzipSync(zip, { filter: ({ name }) => name === filename })[filename]
    if (data === undefined) throw new Error(`There is no file named ${filename}.`)
    return data
  }
}

export interface OpenPdf {
  readonly document: PDFDocumentProxy
  close(): void
}

/**
 * Opens an untrusted PDF in a worker of its own. Rejects with a message for the user. The app uses only the parts of
 * pdf.js that draw a page and read its text, so the PDF's scripts, links and forms have no effect.
 */
export async function openPdfDocument(bytes: Uint8Array): Promise<OpenPdf> {
  const port = new Worker(new URL('./pdfWorker.ts', import.meta.url), { type: 'module' })
  const verbosity = VerbosityLevel.ERRORS
  const task = getDocument({
    // pdf.js takes the buffer away.
    data: bytes.slice(),
    worker: PDFWorker.create({ port, verbosity }),
    BinaryDataFactory: BundledDataFactory,
    verbosity,
  })
  const close = () => {
    task.destroy().catch(() => undefined)
    port.terminate()
  }
  try {
    const document = await new Promise<PDFDocumentProxy>((resolve, reject) => {
      port.onerror = () => reject(new Error('Could not load the PDF reader. Check your connection, then try again.'))
      task.promise.then(resolve, ({ name }: Error) =>
        reject(new Error(name === 'PasswordException' ? ENCRYPTED : DAMAGED)),
      )
    })
    // Such a PDF opens without a password, but its pages could not be copied into an export.
    if ((await document.getPermissions()) !== null) throw new Error(ENCRYPTED)
    if (document.numPages === 0) throw new Error('The PDF has no pages.')
    if (document.numPages > PDF_LIMITS.pages)
      throw new Error(
        `The PDF has ${formatCountWithSeparators(document.numPages, 'page')}, but the limit is ${PDF_LIMITS.pages}.`,
      )
    return { document, close }
  } catch (error) {
    close()
    throw error
  }
}
