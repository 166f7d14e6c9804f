import { type LectureDocument, lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { fieldsOf } from '../../../engine/text/fields.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { compressForUrl } from '../../../store/url/urlCompression.ts'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import { packLecture } from '../lectureFiles.ts'
import { findIncludedLectureName } from '../lectureOfFile.ts'
import { USER_LECTURE_ID } from '../lectureStore.ts'
import { withoutSpeakerNotes } from '../speakerNotes.ts'

// A cache, because compressing a lecture with images is slow, and every text screen needs the result.
const packedIds = new WeakMap<LectureDocument, string>()

const formatPackedId = (value: unknown): string => `${USER_LECTURE_ID}/~${compressForUrl(value)}`

/**
 * Returns the URL path, without the first slash, that opens a lecture's overview on any computer. Unless the lecture
 * comes with the app, the path contains the lecture without its speaker notes. A teacher's assignment has no such path,
 * because it contains the answers. Neither has a lecture that is too large, or that has PDFs.
 */
export function findShareableLectureId(lecture: LectureDocument): string | undefined {
  if (isOwnAssignment(lecture)) return undefined
  const pack = () => formatPackedId(lectureToJsonValue(withoutSpeakerNotes(lecture)))
  const id =
    findIncludedLectureName(lecture) ??
    (listPdfFiles(lecture).length > 0 ? undefined : getOrCompute(packedIds, lecture, pack))
  return id !== undefined && id.length < MAX_LINK_LENGTH ? id : undefined
}

/** Returns the path of a lecture with PDFs. The address bar never has this path, because cutting a PDF takes time. */
export async function createLectureIdWithPdfs(whole: LectureDocument): Promise<string | undefined> {
  const { lecture, pdfs = {} } = await packLecture(withoutSpeakerNotes(whole))
  // A PDF is already compressed, so a much larger one cannot fit.
  const isTooLarge = Object.values(pdfs).reduce((sum, { length }) => sum + length, 0) > 4 * MAX_LINK_LENGTH
  return isTooLarge ? undefined : formatPackedId({ ...fieldsOf(lecture), pdfs })
}
