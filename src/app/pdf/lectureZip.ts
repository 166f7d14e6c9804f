import { strToU8, zipSync } from 'fflate'
import { type LectureDocument, serializeLecture } from '../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../engine/lecture/lecturePdfs.ts'
import { loadPdfBytes } from './pdfStorage.ts'

/** Packs the teacher's lecture with its whole PDFs. A PDF is already compressed. */
export async function createLectureZip(lecture: LectureDocument): Promise<Uint8Array<ArrayBuffer>> {
  const pdfs = await Promise.all(listPdfFiles(lecture).map(async (file) => [file, await loadPdfBytes(file)]))
  return zipSync({ 'lecture.json': strToU8(serializeLecture(lecture)), ...Object.fromEntries(pdfs) }, { level: 0 })
}
