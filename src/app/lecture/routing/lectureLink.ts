import { type LectureDocument, lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { compressForUrl } from '../../../store/url/urlCompression.ts'
import { copyToClipboardAndNotify, toAbsoluteLink } from '../../routing/shareLinks.ts'
import { formatTitleOrUntitled } from '../editor/draftList.ts'
import { USER_LECTURE_ID } from '../lectureStore.ts'
import { findBuiltInLectureId } from '../loadLecture.ts'

/**
 * Returns the URL path that opens a lecture's overview. For a lecture that is not built in, the path contains the whole
 * lecture in compressed form.
 */
export function formatLecturePath(lecture: LectureDocument): string {
  return `/${findBuiltInLectureId(lecture) ?? `${USER_LECTURE_ID}/~${compressForUrl(lectureToJsonValue(lecture))}`}`
}

/** Copies the link to a lecture, unless the link is so long that the app would refuse to open it. */
export function copyLectureLink(lecture: LectureDocument, suffix = ''): void {
  const path = formatLecturePath(lecture) + suffix
  if (path.length > MAX_LINK_LENGTH) {
    showErrorNotice('This lecture is too large for a link', ['Save the lecture as a file and share the file instead.'])
    return
  }
  const description = `a copy of “${formatTitleOrUntitled(lecture)}”, including the speaker notes`
  void copyToClipboardAndNotify('link', toAbsoluteLink(path), description)
}
