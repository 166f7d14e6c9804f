import { strToU8, zipSync } from 'fflate'
import type { LectureDocument } from '../engine/lecture/lecture.ts'
import { addToCount } from '../engine/text/collections.ts'
import { formatFeedback } from './feedback.ts'
import type { MarkedStudent } from './markStudent.ts'

/** Names come from untrusted files, and must not lead out of the folder into which the zip file is unpacked. */
const toSafePathPart = (name: string) => name.replace(/[\p{Cc}\\/:*?"<>|]|^\./gu, '-')

/** Returns the path by which the platform finds the student, or undefined if the platform does not know the student. */
function findPlatformPath({ account, listed }: MarkedStudent): string | undefined {
  if (account?.platform === 'Canvas') return `${toSafePathPart(account.prefix)}feedback.txt`
  const [platform, participant] = listed?.key.split(' ') ?? []
  const prefix = account?.prefix ?? (platform === 'Moodle' && `${listed?.name}_${participant}_assignsubmission_`)
  return prefix ? `${toSafePathPart(prefix)}file/feedback.txt` : undefined
}

/** Only the letters and digits of the ID remain. The prefix avoids names that Windows reserves. */
const formatPlainName = ({ id }: MarkedStudent) =>
  Array.from(['feedback', ...(id.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [])].join('-'))
    .slice(0, 60)
    .join('')

/** Returns a zip file with one text for each student, under the name that Moodle or Canvas takes back. */
export function createFeedbackZip(
  assignment: LectureDocument,
  students: readonly MarkedStudent[],
): Uint8Array<ArrayBuffer> {
  const nameCounts = new Map<string, number>()
  const toUniqueFileName = (name: string) => {
    const count = addToCount(nameCounts, name)
    return count === 1 ? `${name}.txt` : `${name} (${count}).txt`
  }
  const files = students.map((student) => [
    findPlatformPath(student) ?? toUniqueFileName(formatPlainName(student)),
    strToU8(formatFeedback(assignment, student)),
  ])
  // Compressing thousands of texts would block the page.
  return zipSync(Object.fromEntries(files), { level: 0 }) as Uint8Array<ArrayBuffer>
}
