import type { LectureDocument, PdfPageReference } from '../../engine/lecture/lecture.ts'
import { type LecturePdfs, listPdfPages, mapPdfStops } from '../../engine/lecture/lecturePdfs.ts'
import { selectStudentParts } from '../../engine/lecture/studentLecture.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import type { PdfPageText } from '../pdf/pageText.ts'
import type { StudentPage } from '../pdf/studentPage.ts'
import { findBuiltInLectureId } from './loadLecture.ts'

export type BuiltPage = StudentPage & PdfPageText

/** All that students get of a lecture. */
export interface StudentLecture {
  readonly lecture: LectureDocument
  /** New PDFs, which hold only pictures of the shown pages and their visible text. */
  readonly pdfs: LecturePdfs
  /** The pages of each of those PDFs, for the exports. */
  readonly pages: ReadonlyMap<string, readonly BuiltPage[]>
}

export interface BuildOptions {
  /** For a file that the teacher has asked for with notes. */
  readonly includesNotes?: boolean
  drawPage?(pdf: PdfPageReference): Promise<StudentPage>
  onProgress?(drawnCount: number, pageCount: number): unknown
  readonly signal?: AbortSignal
}

/** Loads pdf.js only for a lecture that has a PDF. */
export const drawTeachersPage = async (pdf: PdfPageReference): Promise<StudentPage> =>
  (await import('../pdf/drawStudentPage.ts')).drawStudentPage(pdf)

/** Builds what students get, for every link, app file and export. Rejects with a message for the user. */
export async function buildStudentLecture(
  whole: LectureDocument,
  { includesNotes = false, drawPage = drawTeachersPage, onProgress, signal }: BuildOptions = {},
): Promise<StudentLecture> {
  const shown = selectStudentParts(whole, {
    includesNotes,
    includesOptionalStops: findBuiltInLectureId(whole) !== undefined,
  })
  const numbersByFile = [...Map.groupBy(listPdfPages(shown), ({ file }) => file)].map(
    ([file, references]) => [file, distinctItems(references.map(({ page }) => page))] as const,
  )
  const pageCount = numbersByFile.flatMap(([, numbers]) => numbers).length
  let drawnCount = 0
  const pdfs = new Map<string, Uint8Array>()
  const pages = new Map<string, readonly BuiltPage[]>()
  const replacements = new Map<string, { readonly file: string; readonly numbers: readonly number[] }>()
  for (const [original, numbers] of numbersByFile) {
    const drawn: StudentPage[] = []
    for (const page of numbers) {
      await onProgress?.(drawnCount++, pageCount)
      signal?.throwIfAborted()
      drawn.push(await drawPage({ file: original, page }))
    }
    const { file, bytes, built } = await writePdf(drawn)
    pdfs.set(file, bytes)
    pages.set(file, built)
    replacements.set(original, { file, numbers })
  }
  signal?.throwIfAborted()
  const titles = new Map(whole.sections.flatMap(({ stops }) => stops.map(({ id, title }) => [id, title] as const)))
  const lecture = mapPdfStops(shown, (stop) => {
    const { file = '', numbers = [] } = replacements.get(stop.pdf.file) ?? {}
    const page = numbers.indexOf(stop.pdf.page) + 1
    const built = pages.get(file)?.[page - 1]
    const title = (!built?.hasHiddenTitle && titles.get(stop.id)) || built?.title || `Page ${page}`
    return { ...stop, pdf: { file, page }, title }
  })
  return { lecture, pdfs, pages }
}

/** Reads the text back from the new PDF, so that the titles and the exports have only what that PDF has. */
async function writePdf(drawn: readonly StudentPage[]) {
  const [{ createStudentPdf }, { openPdfDocument }, { readTextOfPage }, { namePdf }] = await Promise.all([
    import('../pdf/studentPdf.ts'),
    import('../pdf/openPdfDocument.ts'),
    import('../pdf/pageText.ts'),
    import('../pdf/pdfStorage.ts'),
  ])
  const bytes = await createStudentPdf(drawn)
  const { document, close } = await openPdfDocument(bytes)
  const withText = async (page: StudentPage, i: number): Promise<BuiltPage> => ({
    ...page,
    ...(await readTextOfPage(await document.getPage(i + 1))),
  })
  return { file: namePdf(bytes), bytes, built: await Promise.all(drawn.map(withText)).finally(close) }
}
