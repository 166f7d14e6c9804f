import { type LectureDocument, type LectureStop, lectureToJsonValue } from '../../../engine/lecture/lecture.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { compressForUrl } from '../../../store/url/urlCompression.ts'
import { copyStudentLink, prepareHandOut } from '../../assignments/teacher/handOut.ts'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import { copyToClipboardAndNotify, toAbsoluteLink } from '../../routing/shareLinks.ts'
import { formatTitleOrUntitled } from '../editor/draftList.ts'
import { USER_LECTURE_ID } from '../lectureStore.ts'
import { findBuiltInLectureId } from '../loadLecture.ts'
import { withoutNotes, withoutNotesInScenario } from '../speakerNotes.ts'

/**
 * Returns the URL path that opens a lecture's overview. For a lecture that is not built in, the path contains the whole
 * lecture in compressed form. The path of a teacher's assignment works only in this tab, so that a URL from the address
 * bar cannot give the answers away.
 */
export function formatLecturePath(lecture: LectureDocument): string {
  if (isOwnAssignment(lecture)) return `/${USER_LECTURE_ID}`
  return `/${findBuiltInLectureId(lecture) ?? `${USER_LECTURE_ID}/~${compressForUrl(lectureToJsonValue(lecture))}`}`
}

/** Removes the speaker notes, including those in the key steps of embedded scenarios. */
function withoutSpeakerNotes(lecture: LectureDocument): LectureDocument {
  const forStudents = ({ scenario, beats, ...stop }: LectureStop): LectureStop => ({
    ...stop,
    ...(scenario && {
      scenario: typeof scenario === 'object' ? withoutNotesInScenario(scenario) : scenario,
    }),
    beats: withoutNotes(beats),
  })
  return {
    ...lecture,
    sections: lecture.sections.map((section) => ({ ...section, stops: section.stops.map(forStudents) })),
  }
}

/** Copies the students' link to a lecture, unless the link is so long that the app would refuse to open it. */
export function copyLectureLink(lecture: LectureDocument, suffix = ''): void {
  if (isOwnAssignment(lecture)) {
    void prepareHandOut(lecture).then((prepared) => copyStudentLink(lecture, prepared))
    return
  }
  // A built-in lecture is public, and its link has only its name.
  const isBuiltIn = findBuiltInLectureId(lecture) !== undefined
  const path = formatLecturePath(isBuiltIn ? lecture : withoutSpeakerNotes(lecture)) + suffix
  if (path.length > MAX_LINK_LENGTH) {
    showErrorNotice('This lecture is too large for a link', ['Save the lecture as a file and share the file instead.'])
    return
  }
  const title = `“${formatTitleOrUntitled(lecture)}”`
  const description = isBuiltIn ? title : `a copy of ${title} without the speaker notes`
  void copyToClipboardAndNotify('link', toAbsoluteLink(path), description)
}
