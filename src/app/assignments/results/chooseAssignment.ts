import { explainWhyLectureCannotGrade } from '../../../assignments/grade.ts'
import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { addToCount, findById } from '../../../engine/text/collections.ts'
import { decodeTextFile } from '../../../engine/text/decode.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, useNotices } from '../../../store/notices.ts'
import { parseLectureFileText } from '../../lecture/loadLecture.ts'
import { readHtmlFile } from '../../standalone/readHtmlFile.ts'
import { type ChosenAssignment, setAssignment, useGrading } from './gradingStore.ts'
import { type KnownAssignment, listKnownAssignments } from './knownAssignments.ts'
import type { ReceivedFile } from './receivedFiles.ts'

const isSameLecture = (a: LectureDocument, b: LectureDocument | undefined) => JSON.stringify(a) === JSON.stringify(b)

/** Keeps the grades if the assignment has not changed. */
function choose(chosen: ChosenAssignment): void {
  const before = useGrading.getState().chosen?.lecture
  if (before && isSameLecture(chosen.lecture, before)) useGrading.setState({ chosen: { ...chosen, lecture: before } })
  else setAssignment(chosen)
}

export async function chooseKnownAssignment({ key, load }: KnownAssignment, note?: string): Promise<void> {
  const lecture = await load()
  if (lecture) choose({ lecture, key, note })
}

/** Selects the built-in assignment that the URL names. Without one, reloads the chosen draft, which may have changed. */
export async function restoreAssignment(builtInId: string): Promise<void> {
  const known = listKnownAssignments()
  const { chosen } = useGrading.getState()
  const named = known.find(({ key }) => key === (builtInId || chosen?.key))
  if (named) return chooseKnownAssignment(named)
  if (builtInId) {
    showErrorNotice('There is no such built-in assignment', ['Choose one from the list.'], NOTICE_UNTIL_PAGE_CHANGES)
  }
  // `openGrading` passes only the document, so its entry in the list is still unknown.
  for (const { id, key, load } of known)
    if (chosen && id === chosen.lecture.id && isSameLecture(chosen.lecture, await load()))
      return choose({ ...chosen, key })
}

/** Returns the assignment in a file, or the reasons why it cannot be used for grading. */
async function readAssignment(content: Uint8Array | string): Promise<LectureDocument | readonly string[]> {
  const decoded = typeof content === 'string' ? { ok: true as const, text: content } : decodeTextFile(content)
  if (!decoded.ok) return [`The file ${decoded.why}.`]
  const html = /^\s*</.test(decoded.text) ? readHtmlFile(decoded.text) : { json: decoded.text }
  if (html === undefined || !('json' in html)) return ['This web page has no assignment. Use the teacher’s file.']
  const read = await parseLectureFileText(html.json)
  if (!read.ok) return formatErrorLines(read.errors)
  const refusal = explainWhyLectureCannotGrade(read.lecture)
  return refusal ? [refusal] : read.lecture
}

export async function chooseAssignmentFile(file: File): Promise<void> {
  // Dismiss the errors about the previous file.
  useNotices.getState().clearPageNotices()
  const read = await readAssignment(new Uint8Array(await file.arrayBuffer()))
  if ('id' in read) choose({ lecture: read })
  else showErrorNotice(`Could not open ${file.name}`, read, NOTICE_UNTIL_PAGE_CHANGES)
}

/**
 * Chooses the assignment that most hand-ins name, unless some hand-in names the chosen one. A student could hand in an
 * assignment file with other answers, so a file is used only if the browser lacks the assignment, no other file has
 * it, and it is not in a zip file of hand-ins.
 */
export async function chooseAssignmentOfFiles(): Promise<void> {
  const { files, chosen } = useGrading.getState()
  const counts = new Map<string, number>()
  for (const { ids } of files) if (ids) addToCount(counts, ids.assignment)
  const [mostNamed] = [...counts].sort(([, a], [, b]) => b - a)[0] ?? []
  const found: { file: ReceivedFile; lecture: LectureDocument }[] = []
  for (const file of files.filter(({ ids }) => !ids)) {
    const lecture = await readAssignment(file.content)
    if ('id' in lecture) found.push({ file, lecture })
  }
  if (!chosen || (mostNamed !== undefined && !counts.has(chosen.lecture.id))) {
    const known = findById(listKnownAssignments(), mostNamed)
    const [only, other] = found.filter(
      ({ file, lecture }) => lecture.id === (mostNamed ?? lecture.id) && !/\.zip\//i.test(file.name),
    )
    if (known) await chooseKnownAssignment(known, 'This assignment was chosen because the hand-ins name it.')
    else if (only && !other)
      choose({ lecture: only.lecture, note: `This assignment was read from the file ${only.file.name}.` })
  }
  // The file of the chosen assignment is not a failed hand-in.
  const lecture = useGrading.getState().chosen?.lecture
  const own = new Set(found.filter((one) => isSameLecture(one.lecture, lecture)).map(({ file }) => file))
  const otherVersion = found.find((one) => one.lecture.id === lecture?.id && !own.has(one.file))?.file.name
  if (otherVersion) {
    const advice = 'The scores do not use it. If it is your file, choose “Open an assignment file…”.'
    showErrorNotice(`${otherVersion} is another version of this assignment`, [advice], NOTICE_UNTIL_PAGE_CHANGES)
  }
  useGrading.setState((state) => ({ files: state.files.filter((file) => !own.has(file)) }))
}
