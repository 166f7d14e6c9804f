import { toBase64 } from '@exodus/bytes/base64.js'
import { strToU8, zipSync } from 'fflate'
import { type LectureDocument, serializeLecture } from '../../engine/lecture/lecture.ts'
import { listPdfFiles, listPdfPages, mapPdfPages, withoutSkippedPdfPages } from '../../engine/lecture/lecturePdfs.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { extractPages } from './extractPages.ts'
import { loadPdfBytes, namePdf } from './pdfStorage.ts'

/** Packs the teacher's lecture with its whole PDFs. A PDF is already compressed. */
export async function createLectureZip(lecture: LectureDocument): Promise<Uint8Array<ArrayBuffer>> {
  const pdfs = await Promise.all(listPdfFiles(lecture).map(async (file) => [file, await loadPdfBytes(file)]))
  return zipSync({ 'lecture.json': strToU8(serializeLecture(lecture)), ...Object.fromEntries(pdfs) }, { level: 0 })
}

interface LectureWithShownPages {
  readonly lecture: LectureDocument
  /** The PDFs in Base64, by name. */
  readonly pdfs: Readonly<Record<string, string>>
}

/** Removes the skipped pages from a lecture, and cuts its PDFs down to what the remaining pages draw. */
export async function keepShownPages(whole: LectureDocument): Promise<LectureWithShownPages> {
  let lecture = withoutSkippedPdfPages(whole)
  const pdfs: Record<string, string> = {}
  for (const [original, shown] of Map.groupBy(listPdfPages(lecture), ({ file }) => file)) {
    const pages = distinctItems(shown.map(({ page }) => page))
    const bytes = await extractPages(await loadPdfBytes(original), pages)
    const file = namePdf(bytes)
    pdfs[file] = toBase64(bytes)
    lecture = mapPdfPages(lecture, (pdf) => (shown.includes(pdf) ? { file, page: pages.indexOf(pdf.page) + 1 } : pdf))
  }
  return { lecture, pdfs }
}
