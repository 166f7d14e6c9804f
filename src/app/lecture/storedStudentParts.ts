// Beside each encrypted draft, the browser keeps what its students get in plain form. So a teacher who has forgotten the
// password can still present.
import { createStore, delMany, get, getMany, keys, set } from 'idb-keyval'
import { type LectureDocument, lectureToJsonValue, type PdfPageReference } from '../../engine/lecture/lecture.ts'
import { listPdfPages } from '../../engine/lecture/lecturePdfs.ts'
import { selectStudentParts } from '../../engine/lecture/studentLecture.ts'
import { rememberPdf } from '../pdf/pdfStorage.ts'
import type { StudentPage } from '../pdf/studentPage.ts'
import { parseLectureFileText } from './loadLecture.ts'

const database = createStore('clusterscope.studentParts', 'parts')

const LECTURE_PREFIX = 'lecture/'
const PAGE_PREFIX = 'page/'

const formatPageKey = ({ file, page }: PdfPageReference): string => `${PAGE_PREFIX}${file}/${page}`

interface StoredParts {
  readonly fileText: string
  readonly pageKeys: readonly string[]
}

/** Deletes the pictures of the pages that no draft shows any longer, and returns the keys of the others. */
async function deleteUnusedPages(): Promise<Set<string>> {
  const stored = await keys<string>(database)
  const lectureKeys = stored.filter((key) => key.startsWith(LECTURE_PREFIX))
  const lectures = await getMany<StoredParts | undefined>(lectureKeys, database)
  const used = new Set(lectures.flatMap((parts) => parts?.pageKeys ?? []))
  const pages = new Set(stored.filter((key) => key.startsWith(PAGE_PREFIX)))
  await delMany([...pages.difference(used)], database)
  return pages.intersection(used)
}

export async function deleteStudentParts(draftId: string): Promise<void> {
  await delMany([LECTURE_PREFIX + draftId], database)
  await deleteUnusedPages()
}

/** Resolves to the pages that `storeStudentPage` must still store. Rejects if the storage is full or blocked. */
export async function storeStudentParts(draftId: string, lecture: LectureDocument): Promise<PdfPageReference[]> {
  const parts = selectStudentParts(lecture)
  const pages = listPdfPages(parts)
  const stored: StoredParts = {
    fileText: JSON.stringify(lectureToJsonValue(parts)),
    pageKeys: pages.map(formatPageKey),
  }
  await set(LECTURE_PREFIX + draftId, stored, database).catch(async (error) => {
    // The older version may have a stop that is private now.
    await deleteStudentParts(draftId)
    throw error
  })
  const drawn = await deleteUnusedPages()
  return pages.filter((page) => !drawn.has(formatPageKey(page)))
}

export const storeStudentPage = (pdf: PdfPageReference, page: StudentPage): Promise<void> =>
  set(formatPageKey(pdf), page, database)

async function readStudentPage(pdf: PdfPageReference): Promise<StudentPage> {
  const page = await get<StudentPage>(formatPageKey(pdf), database)
  if (page === undefined) throw new Error(`The browser has no picture of page ${pdf.page} of the PDF.`)
  return page
}

/** Replaces the PDFs of a lecture by the stored pictures of their pages. Rejects if a picture is missing. */
export async function withStoredStudentPages(parts: LectureDocument): Promise<LectureDocument> {
  if (listPdfPages(parts).length === 0) return parts
  const { buildStudentLecture } = await import('./buildStudentLecture.ts')
  const { lecture, pdfs } = await buildStudentLecture(parts, { drawPage: readStudentPage })
  for (const [file, bytes] of pdfs) rememberPdf(file, bytes)
  return lecture
}

/** Returns what the students of a draft get. Rejects with a message for the user if the browser does not have it. */
export async function readStudentParts(draftId: string): Promise<LectureDocument> {
  const stored = await get<StoredParts>(LECTURE_PREFIX + draftId, database)
  const read = stored && (await parseLectureFileText(stored.fileText))
  if (!read?.ok) throw new Error('The browser has no steps of this draft that students get.')
  return withStoredStudentPages(read.lecture)
}
