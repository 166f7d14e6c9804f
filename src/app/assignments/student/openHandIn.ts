import { create } from 'zustand'
import type { HandIn } from '../../../assignments/handIn.ts'
import { parseHandIn } from '../../../assignments/parseHandIn.ts'
import { isStudentCopy, type LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { showInfoNotice } from '../../../store/notices.ts'
import { loadLectureOfFile } from '../../lecture/lectureOfFile.ts'
import { USER_LECTURE_ID, useLecture } from '../../lecture/lectureStore.ts'
import { showNoticeOnPage } from '../../lecture/loadLecture.ts'
import { loadLectureByName, openLectureOverview } from '../../lecture/routing/lectureRoute.ts'
import { LECTURE_URL_HANDLERS } from '../../lecture/routing/lectureRouting.ts'
import { FILE_LECTURE_NAME } from '../../standalone/singleFileHtml.ts'
import { addMissingAnswers, listStudentItems, type StudentItem } from './itemAnswers.ts'
import { readAssignmentPath, setStudentId } from './studentWork.ts'

export interface HandInConflict {
  readonly handIn: HandIn
  /** The items whose answer in the file differs from the answer in this browser, with the file's answers. */
  readonly items: readonly StudentItem[]
}

export const useHandInConflict = create<{ readonly conflict?: HandInConflict | undefined }>()(() => ({}))

/** Looks for the students' copy in this tab, in the single file, among the copies that this browser has opened, and in the app. */
async function findStudentCopy(assignmentId: string): Promise<{ id: string; lecture: LectureDocument } | undefined> {
  const isWanted = (lecture: LectureDocument) => isStudentCopy(lecture) && lecture.id === assignmentId
  const open = useLecture.getState()
  if (open.lecture && isWanted(open.lecture)) return { id: open.id, lecture: open.lecture }
  const ofFile = await loadLectureOfFile()
  if (!('lines' in ofFile) && isWanted(ofFile)) return { id: FILE_LECTURE_NAME, lecture: ofFile }
  const id = readAssignmentPath(assignmentId) ?? assignmentId
  if (id === USER_LECTURE_ID || !LECTURE_URL_HANDLERS.isLecturePath(`/${id}`)) return undefined
  const lecture = await loadLectureByName(id)
  return 'lines' in lecture || !isWanted(lecture) ? undefined : { id, lecture }
}

/** Restores the work in a hand-in, and shows its assignment. Returns the reasons why that is not possible. */
export async function openHandIn(text: string, isCurrent: () => boolean): Promise<readonly string[]> {
  const parsed = parseHandIn(text)
  if (!parsed.ok) return [parsed.reason]
  const { handIn } = parsed
  const found = await findStudentCopy(handIn.assignment)
  if (found === undefined) {
    return [
      `This file is a hand-in for the assignment “${handIn.assignment}”, which is not open.`,
      'To continue your work, open the link or file from your teacher, and then open this file again.',
      'To grade the file, use “Grade hand-ins” on the Teach page.',
    ]
  }
  if (!isCurrent()) return []
  const { id, lecture } = found
  const work = { answers: handIn.answers, meetsGoals: {} }
  // A hand-in has no date, so only the student knows which of two answers is newer.
  const items = addMissingAnswers(lecture, handIn.student, work)
  setStudentId(lecture.id, handIn.student)
  useHandInConflict.setState({ conflict: items.length > 0 ? { handIn, items } : undefined })
  openLectureOverview(id, lecture)
  const restored = listStudentItems(lecture, handIn.student, work).filter(({ answer }) => answer !== undefined).length
  const unused = Object.keys(handIn.answers).length - restored
  const lines = unused > 0 ? [`${formatCount(unused, 'other answer')} did not fit this version of the assignment.`] : []
  const title = `Restored ${formatCount(restored - items.length, 'answer')} of ${handIn.student}`
  const notify = () => void showInfoNotice(title, lines, { clearsOnNavigation: true })
  showNoticeOnPage(notify, (page) => page?.kind === 'lecture' && page.id === id)
  return []
}
