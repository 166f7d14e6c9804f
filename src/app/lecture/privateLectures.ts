import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { listPdfPages } from '../../engine/lecture/lecturePdfs.ts'
import { hasPrivateParts } from '../../engine/lecture/studentLecture.ts'

/** Ticking a stop on the overview creates a new lecture, but keeps each stop's list of key steps. */
const publicKeySteps = new WeakSet<object>()

const listKeyStepsByStop = ({ sections }: LectureDocument) =>
  sections.flatMap(({ stops }) => stops.map(({ beats }) => beats))

/** Records that students can get all of a lecture, because it comes with the app or from a link. */
export function markAsPublic(lecture: LectureDocument): LectureDocument {
  for (const keySteps of listKeyStepsByStop(lecture)) publicKeySteps.add(keySteps)
  return lecture
}

/** By PDF, the highest page number that any lecture in this tab has had. */
const lastPages = new Map<string, number>()

/** Call this before the teacher can remove a page, because no gap shows that the last page is missing. */
export function notePagesOfPdfs(lecture: LectureDocument): void {
  for (const { file, page } of listPdfPages(lecture)) lastPages.set(file, Math.max(lastPages.get(file) ?? 0, page))
}

/** Whether a PDF has a page whose stop the teacher has removed. That page is as private as a skipped page. */
function hasRemovedPages(lecture: LectureDocument): boolean {
  notePagesOfPdfs(lecture)
  return Map.groupBy(listPdfPages(lecture), ({ file }) => file)
    .entries()
    .some(([file, references]) => new Set(references.map(({ page }) => page)).size < (lastPages.get(file) ?? 0))
}

/** Whether a lecture or its PDFs hold anything that students do not get. */
export function isPrivateLecture(lecture: LectureDocument): boolean {
  const keyStepsByStop = listKeyStepsByStop(lecture)
  const isPublic = keyStepsByStop.length > 0 && keyStepsByStop.every((keySteps) => publicKeySteps.has(keySteps))
  return !isPublic && (hasRemovedPages(lecture) || hasPrivateParts(lecture))
}
