import { fromBase64 } from '@exodus/bytes/base64.js'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { type LecturePdfs, listPdfFiles } from '../engine/lecture/lecturePdfs.ts'
import { LECTURE_LIMITS, PDF_LIMITS } from '../engine/lecture/lectureSchema.ts'
import type { ValidationError } from '../engine/scenario/createExpectedGotError.ts'
import { fieldsOf } from '../engine/text/fields.ts'
import { decodeText, NOT_UTF8_TEXT } from './decodeText.ts'
import { inflateUpTo } from './inflateUpTo.ts'
import { isSystemFile, listZipEntries, type ZipEntry } from './zipEntries.ts'

/** The text of a lecture file, and the PDFs that came with it. Neither is validated yet. */
export interface LectureBundle {
  readonly text: string
  readonly pdfs: LecturePdfs
}

/** A character takes at most 4 bytes in any encoding that the reader accepts. */
export const MAX_LECTURE_JSON_BYTES = 4 * LECTURE_LIMITS.characters
export const MAX_LECTURE_ZIP_BYTES = PDF_LIMITS.bytes + MAX_LECTURE_JSON_BYTES

const DAMAGED = 'The zip file is cut off or damaged.'

function listFiles(zip: Uint8Array): ZipEntry[] {
  try {
    return [...listZipEntries(zip)].filter(({ path }) => !isSystemFile(path))
  } catch {
    throw new RangeError(DAMAGED)
  }
}

function inflate(data: Uint8Array, maxBytes: number): Uint8Array {
  try {
    return inflateUpTo(data, maxBytes).toBytes()
  } catch {
    throw new RangeError(DAMAGED)
  }
}

/** Unpacks the zip file of a lecture, also if the user has zipped its folder. Throws a RangeError for the user. */
export function unpackLectureZip(zip: Uint8Array): LectureBundle {
  const files = listFiles(zip)
  const [json, ...otherJsons] = files.filter(({ path }) => /\.json$/i.test(path))
  if (json === undefined || otherJsons.length > 0)
    throw new RangeError('The zip file of a lecture must hold exactly one JSON file, and the lecture’s PDFs.')
  let remainingBytes = MAX_LECTURE_ZIP_BYTES
  function unpack({ path, storage, data }: ZipEntry): Uint8Array {
    if (storage === 'encrypted' || storage === 'unsupported')
      throw new RangeError(
        `${path} is encrypted or compressed in an unknown way. Unpack the zip file, and drop its files.`,
      )
    const bytes = storage === 'stored' ? data : inflate(data, remainingBytes)
    remainingBytes -= bytes.length
    if (remainingBytes < 0) throw new RangeError(`The zip file unpacks to more than ${MAX_LECTURE_ZIP_BYTES / 1e6} MB.`)
    // A view would keep the whole zip file in the browser's storage.
    return new Uint8Array(bytes)
  }
  const text = decodeText(unpack(json))
  if (text === undefined) throw new RangeError(`${json.path} ${NOT_UTF8_TEXT}.`)
  const folder = json.path.slice(0, json.path.lastIndexOf('/') + 1)
  const pdfs = files.filter(({ path }) => path.startsWith(folder) && /\.pdf$/i.test(path))
  return { text, pdfs: new Map(pdfs.map((entry) => [entry.path.slice(folder.length), unpack(entry)])) }
}

/** Reads the PDFs of a link or an HTML file, which holds them in Base64. `findMissingPdfs` reports a damaged one. */
export function decodePdfs(value: unknown): LecturePdfs {
  const pdfs = new Map<string, Uint8Array>()
  try {
    for (const [file, base64] of Object.entries(fieldsOf(value))) pdfs.set(file, fromBase64(String(base64)))
  } catch {
    // The remaining PDFs count as missing.
  }
  return pdfs
}

export const findMissingPdfs = (lecture: LectureDocument, pdfs: LecturePdfs): ValidationError[] =>
  listPdfFiles(lecture)
    .filter((file) => !pdfs.has(file))
    .map((file) => ({
      path: '',
      text: `The lecture shows pages of ${file}, which is missing. Open the lecture’s zip file instead.`,
    }))
