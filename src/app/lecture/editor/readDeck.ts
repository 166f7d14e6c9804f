import { PDF_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { readFileBytes } from '../../../store/loading/readTextFile.ts'
import { withProgressNotice } from '../../../store/withProgressNotice.ts'
import { closePdf, countPdfPages, hashPictureOfPage, readPdfPage } from '../../pdf/pdfPages.ts'
import { loadPdfBytes, namePdf, rememberPdf } from '../../pdf/pdfStorage.ts'
import type { Deck, DeckPage } from './model/pdfStops.ts'

/** Text is read quickly, but each picture needs several MB while it is drawn. */
const PAGES_PER_BATCH = { text: 25, pictures: 2 } as const

/**
 * Reads the text of every page, with a notice that shows the progress. Resolves to undefined if the user cancels.
 *
 * @param comparesPictures whether to draw each page too, for its `pictureHash`.
 */
export async function readDeck(file: string, name: string, comparesPictures = false): Promise<Deck | undefined> {
  const readPage = async (page: number): Promise<DeckPage> => ({
    ...(await readPdfPage({ file, page })),
    ...(comparesPictures && { pictureHash: await hashPictureOfPage({ file, page }) }),
  })
  const batchSize = PAGES_PER_BATCH[comparesPictures ? 'pictures' : 'text']
  const deck = await withProgressNotice(`Reading ${name}…`, async ({ signal, onProgress }) => {
    const count = await countPdfPages(file)
    const pages: DeckPage[] = []
    while (pages.length < count && !signal.aborted) {
      onProgress(pages.length, count)
      const numbers = Array.from({ length: Math.min(batchSize, count - pages.length) }, (_, i) => pages.length + i + 1)
      pages.push(...(await Promise.all(numbers.map(readPage))))
    }
    return { file, pages }
  })
  if (deck === undefined) closePdf(file)
  return deck
}

/** Reads a PDF that the user has chosen. Throws an error with a message for the user. */
export async function readDeckFile(chosen: File): Promise<Deck | undefined> {
  const bytes = await readFileBytes(chosen, PDF_LIMITS.bytes)
  const file = namePdf(bytes)
  rememberPdf(file, bytes)
  return readDeck(file, chosen.name)
}

/** Throws an error with a message for the user if the PDFs of one lecture would be too large. */
export async function checkTotalSize(files: readonly string[]): Promise<void> {
  const pdfs = await Promise.all([...new Set(files)].map((file) => loadPdfBytes(file).catch(() => [])))
  if (pdfs.reduce((sum, { length }) => sum + length, 0) > PDF_LIMITS.bytes)
    throw new Error(`The PDFs of one lecture can have at most ${PDF_LIMITS.bytes / 1e6} MB together.`)
}
