import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { listPdfFiles, listPdfPages } from '../../engine/lecture/lecturePdfs.ts'
import { hasPrivateParts, hasSpeakerNotes } from '../../engine/lecture/studentLecture.ts'
import { storedPdfFacts } from '../pdf/pdfFacts.ts'

/** Ticking a stop on the overview creates a new lecture, but keeps each stop's list of key steps. */
const publicKeySteps = new WeakSet<object>()

const listKeyStepsByStop = ({ sections }: LectureDocument) =>
  sections.flatMap(({ stops }) => stops.map(({ beats }) => beats))

/** Records that students can get all of a lecture, because it comes with the app or from a link. */
export function markAsPublic(lecture: LectureDocument): LectureDocument {
  for (const keySteps of listKeyStepsByStop(lecture)) publicKeySteps.add(keySteps)
  return lecture
}

/** A link or an app file is public, unless the teacher has made it with speaker notes. */
export const markHandOutAsPublic = (lecture: LectureDocument): LectureDocument =>
  hasSpeakerNotes(lecture) ? lecture : markAsPublic(lecture)

function isPublic(lecture: LectureDocument): boolean {
  const keyStepsByStop = listKeyStepsByStop(lecture)
  return keyStepsByStop.length > 0 && keyStepsByStop.every((keySteps) => publicKeySteps.has(keySteps))
}

/** A page whose stop the teacher has removed is as private as a skipped page. */
const hasPdfWithPrivateParts = (lecture: LectureDocument): boolean =>
  Map.groupBy(listPdfPages(lecture), ({ file }) => file)
    .entries()
    .some(([file, references]) => {
      const pages = new Set(references.map(({ page }) => page))
      const facts = storedPdfFacts.read(file)
      return facts?.hasHiddenContent || pages.size < (facts?.pageCount ?? Math.max(...pages))
    })

/** Whether a lecture or its PDFs are known to hold anything that students do not get. */
export const isPrivateLecture = (lecture: LectureDocument): boolean =>
  !isPublic(lecture) && (hasPrivateParts(lecture) || hasPdfWithPrivateParts(lecture))

/** Like `isPrivateLecture`, but looks into the PDFs first. Ask this before a shared storage gets a PDF in plain form. */
export async function isPrivateAfterInspection(lecture: LectureDocument): Promise<boolean> {
  for (const file of isPublic(lecture) ? [] : listPdfFiles(lecture))
    await (await import('../pdf/pdfPages.ts')).learnPdfFacts(file)
  return isPrivateLecture(lecture)
}
