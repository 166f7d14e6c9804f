import { type LectureDocument, lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { getOrCompute } from '../../../protocols/collections.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { compressForUrl } from '../../../store/url/urlCompression.ts'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import { findIncludedLectureName } from '../lectureOfFile.ts'
import { USER_LECTURE_ID } from '../lectureStore.ts'
import { withoutSpeakerNotes } from '../speakerNotes.ts'

// A cache, because compressing a lecture with images is slow, and every text screen needs the result.
const packedIds = new WeakMap<LectureDocument, string>()

/**
 * Returns the URL path, without the first slash, that opens a lecture's overview on any computer. Unless the lecture
 * comes with the app, the path contains the lecture without its speaker notes. A teacher's assignment has no such path,
 * because it contains the answers. Neither has a lecture that is too large.
 */
export function findShareableLectureId(lecture: LectureDocument): string | undefined {
  if (isOwnAssignment(lecture)) return undefined
  const pack = () => `${USER_LECTURE_ID}/~${compressForUrl(lectureToJsonValue(withoutSpeakerNotes(lecture)))}`
  const id = findIncludedLectureName(lecture) ?? getOrCompute(packedIds, lecture, pack)
  return id.length < MAX_LINK_LENGTH ? id : undefined
}
