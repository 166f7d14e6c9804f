// Keeps the open lecture in `sessionStorage`, so that it survives a reload. Another page that is opened in this tab may
// be able to read that storage. It then holds only what students get, and the whole lecture if a password is known.
import { type LectureDocument, lectureToJsonValue } from '../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../engine/lecture/lecturePdfs.ts'
import { selectStudentParts } from '../../engine/lecture/studentLecture.ts'
import { findLockOfValue } from '../../store/drafts/EncryptedStorage.ts'
import { isStorageShared } from '../../store/drafts/isStorageShared.ts'
import { encryptedStorage } from '../../store/drafts/privateStorage.ts'
import { showInfoNotice } from '../../store/notices.ts'
import { unlockToPresent } from '../assignments/teacher/unlockAssignments.tsx'
import { hasPrivatePdf, listPdfsOfDrafts } from './editor/draftPrivacy.ts'
import { USER_LECTURE_ID } from './lectureStore.ts'
import { parseLectureFileText } from './loadLecture.ts'
import { isPrivateAfterInspection, isPrivateLecture, markAsPublic } from './privateLectures.ts'
import { parseLectureName } from './routing/screenPaths.ts'

/** The lecture is stored separately from the position in it, because it is large and changes rarely. */
const FILE_KEY = 'clusterscope.lecture.file'
/** The encrypted whole lecture, an empty text if there was no password, or `PUBLIC` if `FILE_KEY` has everything. */
const PRIVATE_FILE_KEY = 'clusterscope.lecture.privateFile'
const PUBLIC = 'public'

const serialize = (lecture: LectureDocument): string => JSON.stringify(lectureToJsonValue(lecture))

/** A draft stores its own PDFs. If the browser refuses another PDF, the user still has its file, and a reload says so. */
async function storePdfs(lecture: LectureDocument, isKnownAsPrivate: boolean): Promise<void> {
  const ofDrafts = listPdfsOfDrafts()
  const files = listPdfFiles(lecture).filter((file) => !ofDrafts.includes(file))
  const isPrivate = files.length > 0 && (isKnownAsPrivate || (await isPrivateAfterInspection(lecture)))
  const lock = isPrivate ? encryptedStorage.lockOfNewValues : undefined
  if (isPrivate && lock === undefined) return
  for (const file of files) await (await import('../pdf/pdfStorage.ts')).storePdf(file, lock)
}

/** Returns whether `store` has accepted every value. */
export function storeLectureOfTab(lecture: LectureDocument, store: (key: string, text: string) => boolean): boolean {
  if (!isStorageShared) return store(FILE_KEY, serialize(lecture))
  const isPrivate = isPrivateLecture(lecture) || hasPrivatePdf(listPdfFiles(lecture))
  const lock = isPrivate ? encryptedStorage.lockOfNewValues : undefined
  storePdfs(lecture, isPrivate).catch(() => undefined)
  if (!isPrivate) return store(FILE_KEY, serialize(lecture)) && store(PRIVATE_FILE_KEY, PUBLIC)
  const whole = lock === undefined ? '' : encryptedStorage.encrypt(PRIVATE_FILE_KEY, serialize(lecture), null)
  return store(PRIVATE_FILE_KEY, whole) && store(FILE_KEY, serialize(selectStudentParts(lecture)))
}

export const hasLectureOfTab = (): boolean => sessionStorage.getItem(FILE_KEY) !== null

/** Whether a shared storage has a lecture that an earlier version stored, with its private parts as plain text. */
export const isLectureOfTabOutdated = (): boolean =>
  isStorageShared && sessionStorage.getItem(PRIVATE_FILE_KEY) === null

export function deleteLectureOfTab(): void {
  for (const key of [FILE_KEY, PRIVATE_FILE_KEY]) sessionStorage.removeItem(key)
}

async function parse(text: string | null): Promise<LectureDocument | undefined> {
  const read = await parseLectureFileText(text ?? '')
  return read.ok ? read.lecture : undefined
}

/**
 * Asks for the password if the lecture is encrypted, and without it, returns what students get. Only a draft has the
 * pictures of its pages stored, so another lecture with a PDF must then be opened again.
 *
 * @param id the name of the lecture in its URLs.
 */
export async function readLectureOfTab(id: string): Promise<LectureDocument | undefined> {
  const whole = sessionStorage.getItem(PRIVATE_FILE_KEY)
  const plain = await parse(sessionStorage.getItem(FILE_KEY))
  // An inspection may since have found private parts in a PDF.
  if (whole === PUBLIC) return plain && (listPdfFiles(plain).length > 0 ? plain : markAsPublic(plain))
  if (whole === null) return plain
  // Another page of the app must open without a question.
  if (![id, USER_LECTURE_ID].includes(parseLectureName(location.hash.slice(1)))) return undefined
  const lock = findLockOfValue(whole)
  const { withStoredStudentPages } = await import('./storedStudentParts.ts')
  const shown = plain && (await withStoredStudentPages(plain).catch(() => undefined))
  if (lock !== undefined && (await unlockToPresent(lock, shown !== undefined)))
    return parse(encryptedStorage.decrypt(PRIVATE_FILE_KEY, whole))
  if (shown && lock === undefined)
    showInfoNotice('This is the lecture as students get it', [
      'The browser does not store notes and unticked steps without a password. To get them back, open the lecture again.',
    ])
  return shown
}
