import { toBase64 } from '@exodus/bytes/base64.js'
import { type LectureDocument, lectureToJsonValue, serializeLecture } from '../../engine/lecture/lecture.ts'
import { listPdfFiles, mapPdfPages } from '../../engine/lecture/lecturePdfs.ts'
import { PDF_LIMITS } from '../../engine/lecture/lectureSchema.ts'
import { isPdfFile, isZipFileName } from '../../loading/fileNames.ts'
import {
  findMissingPdfs,
  type LectureBundle,
  MAX_LECTURE_JSON_BYTES,
  MAX_LECTURE_ZIP_BYTES,
  unpackLectureZip,
} from '../../loading/lectureBundle.ts'
import type { LectureReadResult } from '../../loading/readLecture.ts'
import { readFileBytes, readTextFile } from '../../store/loading/readTextFile.ts'
import type { ExportFormat } from '../export/exportFormats.ts'
import { type BuildOptions, buildStudentLecture } from './buildStudentLecture.ts'
import { parseLectureFileText } from './loadLecture.ts'

/** Reads a lecture's zip file, or its JSON file and the PDFs beside it. Throws an error with a message for the user. */
export async function readLectureFiles(file: File, others: readonly File[] = []): Promise<LectureBundle> {
  if (isZipFileName(file)) return unpackLectureZip(await readFileBytes(file, MAX_LECTURE_ZIP_BYTES))
  const pdfs = new Map<string, Uint8Array>()
  for (const pdf of others.filter(isPdfFile)) pdfs.set(pdf.name, await readFileBytes(pdf, PDF_LIMITS.bytes))
  return { text: await readTextFile(file, MAX_LECTURE_JSON_BYTES), pdfs }
}

/** Reads a lecture that comes from outside this browser, and stores its PDFs, which then survive a reload. */
export async function readLectureBundle({ text, pdfs }: LectureBundle): Promise<LectureReadResult> {
  const read = await parseLectureFileText(text)
  if (!read.ok || listPdfFiles(read.lecture).length === 0) return read
  const errors = findMissingPdfs(read.lecture, pdfs)
  if (errors.length > 0) return { ok: false, errors }
  const [{ namePdf, rememberPdf }, { keepPdf }] = await Promise.all([
    import('../pdf/pdfStorage.ts'),
    import('./editor/keepPdf.ts'),
  ])
  const names = new Map<string, string>()
  for (const [written, bytes] of pdfs) {
    if (!listPdfFiles(read.lecture).includes(written)) continue
    const file = namePdf(bytes)
    names.set(written, file)
    rememberPdf(file, bytes)
    // If the browser refuses, the user still has the file, and a reload says so.
    await keepPdf(file)
  }
  return { ...read, lecture: mapPdfPages(read.lecture, ({ file, page }) => ({ file: names.get(file) ?? file, page })) }
}

/** A lecture as a link or an HTML file holds it. */
export interface PackedLecture {
  /** The JSON value of the lecture's file. */
  readonly lecture: unknown
  /** The lecture's PDFs in Base64, by name. They hold only pictures of the pages that the lecture shows. */
  readonly pdfs?: Readonly<Record<string, string>> | undefined
}

export async function packStudentLecture(whole: LectureDocument, options: BuildOptions): Promise<PackedLecture> {
  const { lecture, pdfs } = await buildStudentLecture(whole, options)
  const inBase64 = Object.fromEntries([...pdfs].map(([file, bytes]) => [file, toBase64(bytes)]))
  return { lecture: lectureToJsonValue(lecture), pdfs: pdfs.size > 0 ? inBase64 : undefined }
}

/** The teacher's own file: JSON, or a zip file if the lecture has PDFs. */
export function chooseLectureFileFormat(lecture: LectureDocument): Omit<ExportFormat, 'make'> & {
  readonly make: () => Promise<BlobPart[]>
} {
  const label = 'Lecture file'
  if (listPdfFiles(lecture).length === 0)
    return { label, extension: 'json', type: 'application/json', make: async () => [serializeLecture(lecture)] }
  const make = async () => [await (await import('../pdf/lectureZip.ts')).createLectureZip(lecture)]
  return { label, extension: 'zip', type: 'application/zip', make }
}
