import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { fnv1aHash } from '../../engine/text/fnv1aHash.ts'
import { decodePdfs } from '../../loading/lectureBundle.ts'
import type { LinkOpeningError } from '../routing/linkTarget.ts'
import { FILE_LECTURE_NAME, readContent } from '../standalone/singleFileHtml.ts'
import { readLectureBundle } from './lectureFiles.ts'
import { findBuiltInLectureId, parseLectureFileText } from './loadLecture.ts'
import { markHandOutAsPublic } from './privateLectures.ts'

const text = import.meta.env.IS_SINGLE_FILE ? readContent('lecture') : undefined

/** Tells the lectures of two files apart, which have the same URL path and may share the browser's storage. */
export const FILE_LECTURE_HASH = text === undefined ? undefined : fnv1aHash(text)

let lectureOfFile: LectureDocument | undefined
let loading: Promise<LectureDocument | LinkOpeningError> | undefined

async function readLectureOfFile(): Promise<LectureDocument | LinkOpeningError> {
  if (text === undefined)
    return { title: 'This link needs the HTML file of its lecture', lines: ['Open the file from your teacher.'] }
  // A copy of the app in an iframe has no PDFs of its own, and finds them in the browser's storage.
  const pdfs = readContent('pdfs')
  const read = await (pdfs
    ? readLectureBundle({ text, pdfs: decodePdfs(JSON.parse(pdfs)) })
    : parseLectureFileText(text))
  if (!read.ok) return { title: 'Could not open the lecture in this file', lines: formatErrorLines(read.errors) }
  lectureOfFile = markHandOutAsPublic(read.lecture)
  return lectureOfFile
}

/** Loads the lecture or assignment inside the single file. */
export function loadLectureOfFile(): Promise<LectureDocument | LinkOpeningError> {
  loading ??= readLectureOfFile()
  return loading
}

/** Returns the name in the URL of a lecture that comes with this copy of the app, and undefined for any other lecture. */
export const findIncludedLectureName = (lecture: LectureDocument): string | undefined =>
  lecture === lectureOfFile ? FILE_LECTURE_NAME : findBuiltInLectureId(lecture)
