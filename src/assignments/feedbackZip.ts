import { strToU8, zipSync } from 'fflate'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { addToCount } from '../engine/text/collections.ts'
import { formatFeedback, formatFeedbackWithoutScore } from './feedback.ts'
import type { ClassMarks } from './markClass.ts'
import type { MarkedStudent } from './markStudent.ts'
import type { UngradedStudent } from './ungradedStudents.ts'

type Recipient = MarkedStudent | UngradedStudent

/** Names come from untrusted files, and must not lead out of the folder into which the zip file is unpacked. */
const toSafePathPart = (name: string) => name.replace(/[\p{Cc}\\/:*?"<>|]|^\./gu, '-')

/** Before version 4.1, Moodle ends the name of a student's folder with an underscore, and needs it back. */
const OLD_MOODLE_PATH = /_\d+_assignsubmission_[a-z]+_/

/** Returns the path by which the platform finds the student, or undefined if the platform does not know the student. */
function findPlatformPath({ account, listed }: Recipient, moodleSuffix: string): string | undefined {
  if (account?.platform === 'Canvas') return `${toSafePathPart(account.prefix)}feedback.txt`
  const participant = account ?? (listed?.key.startsWith('Moodle') && { name: listed.name, id: listed.platformId })
  if (!participant) return undefined
  // Moodle takes the text between the first two underscores as the participant number.
  const name = toSafePathPart(participant.name.replaceAll('_', ' '))
  return `${name}_${participant.id}_assignsubmission_file${moodleSuffix}/feedback.txt`
}

/** Only the letters and digits of the ID remain. The prefix avoids names that Windows reserves. */
const formatPlainName = ({ id, name }: Recipient) =>
  Array.from(['feedback', ...((id ?? name)?.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [])].join('-'))
    .slice(0, 60)
    .join('')

/** Returns the rules of the platform that the teacher must know before uploading the zip file. */
export const listFeedbackInstructions = ({ students, ungraded }: ClassMarks): string[] =>
  [...students, ...ungraded].some(({ account }) => account?.platform === 'Canvas')
    ? [
        'Canvas gives each feedback the name of the student’s own file, such as “work.json”. Tell your students to open it in a text editor.',
      ]
    : []

/** Returns a zip file with one text for each student, under the name that Moodle or Canvas takes back. */
export function createFeedbackZip(
  assignment: LectureDocument,
  { students, ungraded }: Pick<ClassMarks, 'students' | 'ungraded'>,
): Uint8Array<ArrayBuffer> {
  const nameCounts = new Map<string, number>()
  const toUniqueFileName = (name: string) => {
    const count = addToCount(nameCounts, name)
    return count === 1 ? `${name}.txt` : `${name} (${count}).txt`
  }
  const received = [...students, ...ungraded.flatMap(({ files }) => files)]
  const moodleSuffix = received.some(({ file }) => OLD_MOODLE_PATH.test(file)) ? '_' : ''
  const createFile = (student: Recipient, text: string) => [
    findPlatformPath(student, moodleSuffix) ?? toUniqueFileName(formatPlainName(student)),
    strToU8(text),
  ]
  const files = [
    ...students.map((student) => createFile(student, formatFeedback(assignment, student))),
    ...ungraded.map((student) => createFile(student, formatFeedbackWithoutScore(assignment, student))),
  ]
  // Compressing thousands of texts would block the page.
  return zipSync(Object.fromEntries(files), { level: 0 }) as Uint8Array<ArrayBuffer>
}
