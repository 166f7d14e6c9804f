import { fromBase64 } from '@exodus/bytes/base64.js'
import { unzipSync } from 'fflate'
import { getDocument, type PDFDocumentProxy, PDFWorker, VerbosityLevel } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { loadPdfDocument } from '../../loading/loadPdfDocument.ts'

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
      loadPdfDocument(task).then(resolve, reject)
    })
    return { document, close }
  } catch (error) {
    close()
    throw error
  }
}
