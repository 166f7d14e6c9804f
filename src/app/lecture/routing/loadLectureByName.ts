import type { LectureDocument } from '../../../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { decodePdfs } from '../../../loading/lectureBundle.ts'
import { decompressFromUrl } from '../../../store/url/urlCompression.ts'
import { adoptAssignment } from '../../assignments/teacher/currentAssignments.tsx'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import type { LinkOpeningError } from '../../routing/linkTarget.ts'
import { FILE_LECTURE_NAME } from '../../standalone/singleFileHtml.ts'
import { readLectureBundle } from '../lectureFiles.ts'
import { loadLectureOfFile } from '../lectureOfFile.ts'
import { USER_LECTURE_ID } from '../lectureStore.ts'
import { loadBuiltInLecture } from '../loadLecture.ts'
import { loadScenarioOfLectureStop } from '../loadScenarioOfLectureStop.ts'
import { markHandOutAsPublic } from '../privateLectures.ts'

const LINK_PROBLEMS = {
  truncated: 'The link is incomplete.',
  invalid: 'The link is damaged.',
  tooLarge: 'The link holds too much data.',
} as const

const refuseLink = (...lines: string[]): LinkOpeningError => ({
  title: 'Could not open the lecture in this link',
  lines: [...lines, 'Copy the whole link again, or ask the sender for the lecture file.'],
})

export const LINK_TOO_LARGE_ERROR = refuseLink(LINK_PROBLEMS.tooLarge)

/** Loads the lecture that a URL names. The name of a built-in assignment leads to its students' copy. */
export async function loadLectureByName(name: string): Promise<LectureDocument | LinkOpeningError> {
  const [id = '', data] = name.split('/')
  try {
    if (name === FILE_LECTURE_NAME) return await loadLectureOfFile()
    if (id !== USER_LECTURE_ID) {
      const builtIn = await loadBuiltInLecture(id)
      if (!builtIn.assignment) return builtIn
      const { createStudentCopy } = await import('../../../assignments/studentCopy.ts')
      return await readLinkedLecture(await createStudentCopy(builtIn, { loadScenario: loadScenarioOfLectureStop }))
    }
    if (data === undefined) {
      return { title: 'This lecture is not open in this tab', lines: ['Open the lecture file or its link again.'] }
    }
    const unpacked = decompressFromUrl(data.replace(/^~/, ''), LECTURE_LIMITS.characters)
    if (!unpacked.ok) return refuseLink(LINK_PROBLEMS[unpacked.reason])
    return await readLinkedLecture(unpacked.value)
  } catch (error) {
    return { title: 'Could not load the lecture', lines: [thrownErrorMessage(error)], canRetry: true }
  }
}

async function readLinkedLecture(value: unknown): Promise<LectureDocument | LinkOpeningError> {
  const { pdfs, ...file } = fieldsOf(value)
  const read = await readLectureBundle({ text: JSON.stringify(pdfs ? file : value), pdfs: decodePdfs(pdfs) })
  if (!read.ok) return refuseLink(...formatErrorLines(read.errors))
  // A link of an earlier release can have speaker notes, which the app then keeps out of the address.
  if (!isOwnAssignment(read.lecture)) return markHandOutAsPublic(read.lecture)
  return (await adoptAssignment(read.lecture)) ?? { title: 'The assignment was not opened', lines: [], canRetry: true }
}
