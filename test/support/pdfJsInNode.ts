// Runs the app's PDF code without a browser. pdf.js brings a canvas for Node.js.
import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs'
import { WorkerMessageHandler } from 'pdfjs-dist/legacy/build/pdf.worker.mjs'
import { vi } from 'vitest'
import { drawLoadedPage } from '../../src/app/pdf/drawStudentPage.ts'
import { inspectPdf } from '../../src/app/pdf/inspectPdf.ts'
import { readTextOfPage } from '../../src/app/pdf/pageText.ts'

/** Lets the app start the worker of pdf.js. Returns a function that undoes this. */
export function startPdfJsInNode() {
  vi.stubGlobal('Worker', function Worker() {
    const { port1, port2 } = new MessageChannel()
    WorkerMessageHandler.initializeFromPort(port2)
    return Object.assign(port1, { terminate: () => port1.close() })
  })
  return () => void vi.unstubAllGlobals()
}

async function mapPages(bytes: Uint8Array, read) {
  // A browser replaces Helvetica with a font of the system.
  const task = getDocument({ data: bytes.slice(), standardFontDataUrl: 'node_modules/pdfjs-dist/standard_fonts/' })
  const document = await task.promise
  const results = []
  for (let page = 1; page <= document.numPages; page++)
    results.push(await read({ document, page: await document.getPage(page) }))
  await task.destroy()
  return results
}

/** Draws every page of a PDF for students. */
export const drawPages = (bytes: Uint8Array) => mapPages(bytes, drawLoadedPage)

export const inspect = async (bytes: Uint8Array) => (await mapPages(bytes, ({ document }) => inspectPdf(document)))[0]

/** Returns the lines of each page, as a search finds them. */
export const readLines = (bytes: Uint8Array): Promise<string[][]> =>
  mapPages(bytes, async ({ page }) => (await readTextOfPage(page)).lines)
