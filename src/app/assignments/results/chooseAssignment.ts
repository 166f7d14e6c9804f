import { explainWhyLectureCannotGrade } from '../../../assignments/grade.ts'
import type { ReceivedFile } from '../../../assignments/receiveFiles.ts'
import { selectHandIns } from '../../../assignments/selectHandIns.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { addToCount, findById } from '../../../engine/text/collections.ts'
import { decodeText, NOT_UTF8_TEXT } from '../../../loading/decodeText.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, useNotices } from '../../../store/notices.ts'
import { createLectureDraft, draftToLecture } from '../../lecture/editor/model/lectureDraft.ts'
import { parseLectureFileText } from '../../lecture/loadLecture.ts'
import { readHtmlFile } from '../../standalone/readHtmlFile.ts'
import { haveSameContent } from '../teacher/assignmentVersions.ts'
import { adoptAssignment, listCurrentAssignments, readCurrentAssignment } from '../teacher/currentAssignments.tsx'
import { selectAssignment, useGrading } from './gradingStore.ts'

/** Selects the assignment that the URL names. */
export function chooseAssignmentOfUrl(id: string): void {
  if (findById(listCurrentAssignments(), id)) void selectAssignment(id)
  else showErrorNotice('This browser has no such assignment', ['Choose one from the list.'], NOTICE_UNTIL_PAGE_CHANGES)
}

/** Returns the assignment in a file, or the reasons why it cannot be used for grading. */
async function readAssignment(text: string): Promise<LectureDocument | readonly string[]> {
  const html = /^\s*</.test(text) ? readHtmlFile(text) : { json: text }
  if (html === undefined || !('json' in html)) return ['This web page has no assignment. Use the teacher’s file.']
  const read = await parseLectureFileText(html.json)
  if (!read.ok) return formatErrorLines(read.errors)
  const refusal = explainWhyLectureCannotGrade(read.lecture)
  return refusal ? [refusal] : read.lecture
}

export async function chooseAssignmentFile(file: File): Promise<void> {
  // Dismiss the errors about the previous file.
  useNotices.getState().clearPageNotices()
  const text = decodeText(new Uint8Array(await file.arrayBuffer()))
  const read = text === undefined ? [`The file ${NOT_UTF8_TEXT}.`] : await readAssignment(text)
  if (!('id' in read)) showErrorNotice(`Could not open ${file.name}`, read, NOTICE_UNTIL_PAGE_CHANGES)
  else if (await adoptAssignment(read)) await selectAssignment(read.id)
}

interface AssignmentFile {
  readonly received: ReceivedFile
  readonly lecture: LectureDocument
}

/** Chooses the assignment that most of the added hand-ins name. Resolves to the files that belong to its results. */
export async function chooseAssignmentOfFiles(added: readonly ReceivedFile[]): Promise<ReceivedFile[]> {
  const found: AssignmentFile[] = []
  for (const received of added) {
    const lecture = 'reason' in received && received.lectureText && (await readAssignment(received.lectureText))
    if (lecture && 'id' in lecture) found.push({ received, lecture })
  }
  const { assignmentId } = useGrading.getState()
  const counts = new Map<string, number>()
  for (const handIns of selectHandIns(added).handInsByStudent.values())
    for (const { handIn } of handIns) addToCount(counts, handIn.assignment)
  const [mostNamed] =
    [...counts].sort(
      ([a, countOfA], [b, countOfB]) => countOfB - countOfA || Number(b === assignmentId) - Number(a === assignmentId),
    )[0] ?? []
  if (mostNamed !== undefined && mostNamed !== assignmentId)
    await selectAssignment(mostNamed, 'This assignment was chosen because the hand-ins name it.')
  const isInUse = (id: string) => id === (mostNamed ?? assignmentId) && findById(listCurrentAssignments(), id)
  await adoptOnlyFile(found.filter(({ lecture: { id } }) => id === (mostNamed ?? id) && !isInUse(id)))
  const same = await compareWithCurrentVersion(found)
  // If a student has handed in the teacher's file, the teacher must see that.
  return added.filter((file) => file.submitter || !same.has(file))
}

/** A student could hand in an assignment with other answers, so a file from a zip file or a submitter is never used. */
async function adoptOnlyFile(found: readonly AssignmentFile[]): Promise<void> {
  const [only, other] = found.filter(({ received }) => !received.submitter && !/\.zip\//i.test(received.file))
  const current = only && !other && (await adoptAssignment(only.lecture))
  if (!current) return
  const note = `This assignment was read from the file ${only.received.file}.`
  await selectAssignment(current.id, isSameVersion(only.lecture, current) ? note : undefined)
}

/** The current version has passed through the editor's draft, which may add fields to a file. */
const isSameVersion = (file: LectureDocument, current: LectureDocument): boolean =>
  haveSameContent(file, current) || haveSameContent(draftToLecture(createLectureDraft(file)), current)

/** Returns the files that hold the current version, which are no failed hand-ins, and reports any other version. */
async function compareWithCurrentVersion(found: readonly AssignmentFile[]): Promise<ReadonlySet<ReceivedFile>> {
  const versions = found.filter(({ lecture }) => lecture.id === useGrading.getState().assignmentId)
  const current = versions[0] && (await readCurrentAssignment(versions[0].lecture.id))
  if (current === undefined) return new Set()
  const same = new Set(versions.flatMap(({ received, lecture }) => (isSameVersion(lecture, current) ? received : [])))
  const other = versions.find(({ received }) => !same.has(received))?.received.file
  if (other !== undefined) {
    const advice = 'The scores do not use it. If it is your file, choose “Open an assignment file…”.'
    showErrorNotice(`${other} is another version of this assignment`, [advice], NOTICE_UNTIL_PAGE_CHANGES)
  }
  return same
}
