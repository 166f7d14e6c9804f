import { PDF_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { readFileBytes } from '../../../store/loading/readTextFile.ts'
import { showInfoNotice, useNotices } from '../../../store/notices.ts'
import type { PdfPageText } from '../../pdf/pageText.ts'
import { closePdf, countPdfPages, readPdfPage } from '../../pdf/pdfPages.ts'
import { loadPdfBytes, namePdf, rememberPdf } from '../../pdf/pdfStorage.ts'
import type { Deck } from './model/pdfStops.ts'

const PAGES_PER_BATCH = 25

/** Reads the text of every page, with a notice that shows the progress. Resolves to undefined if the user cancels. */
export async function readDeck(file: string, name: string): Promise<Deck | undefined> {
  let cancel = () => {}
  const canceled = new Promise<undefined>((resolve) => {
    cancel = () => resolve(undefined)
  })
  let noticeId = 0
  const report = (...lines: string[]) => {
    noticeId = showInfoNotice(`Reading ${name}…`, lines, {
      isPersistent: true,
      action: { label: 'Cancel', run: cancel },
    })
  }
  const unlessCanceled = async <Result>(work: Promise<Result>) => {
    const result = await Promise.race([canceled, work])
    if (result === undefined) closePdf(file)
    return result
  }
  try {
    report()
    const count = await unlessCanceled(countPdfPages(file))
    if (count === undefined) return undefined
    const pages: PdfPageText[] = []
    while (pages.length < count) {
      report(`${pages.length} of ${count} pages`)
      const numbers = Array.from(
        { length: Math.min(PAGES_PER_BATCH, count - pages.length) },
        (_, i) => pages.length + i + 1,
      )
      const batch = await unlessCanceled(Promise.all(numbers.map((page) => readPdfPage({ file, page }))))
      if (batch === undefined) return undefined
      pages.push(...batch)
    }
    return { file, pages }
  } finally {
    useNotices.getState().dismiss(noticeId)
  }
}

/**
 * Reads a PDF that the user has chosen. Throws an error with a message for the user.
 *
 * @param otherFiles the PDFs that the lecture keeps, which count toward the size limit.
 */
export async function readDeckFile(chosen: File, otherFiles: readonly string[]): Promise<Deck | undefined> {
  const bytes = await readFileBytes(chosen, PDF_LIMITS.bytes)
  const file = namePdf(bytes)
  const others = await Promise.all(
    otherFiles.filter((other) => other !== file).map((other) => loadPdfBytes(other).catch(() => [])),
  )
  if (others.reduce((sum, { length }) => sum + length, bytes.length) > PDF_LIMITS.bytes)
    throw new Error(`The PDFs of one lecture can have at most ${PDF_LIMITS.bytes / 1e6} MB together.`)
  rememberPdf(file, bytes)
  return readDeck(file, chosen.name)
}
