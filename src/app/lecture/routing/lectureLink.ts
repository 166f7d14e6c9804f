import {
  isStudentCopy,
  type LectureDocument,
  type LectureStop,
  lectureToJsonValue,
  serializeLecture,
} from '../../../engine/lecture/lecture.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { compressForUrl } from '../../../store/url/urlCompression.ts'
import { copyStudentLink, downloadAssignmentAsHtml, prepareHandOut } from '../../assignments/teacher/handOut.ts'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import { IS_OPENED_FROM_DISK, toAbsoluteLink } from '../../routing/currentLink.ts'
import { copyToClipboardAndNotify, offerDownload } from '../../routing/shareLinks.ts'
import { downloadSingleFile } from '../../standalone/downloadSingleFile.ts'
import { FILE_LECTURE_NAME } from '../../standalone/singleFileHtml.ts'
import { formatTitleOrUntitled } from '../editor/draftList.ts'
import { findIncludedLectureName } from '../lectureOfFile.ts'
import { USER_LECTURE_ID } from '../lectureStore.ts'
import { withoutNotes, withoutNotesInScenario } from '../speakerNotes.ts'

/**
 * Returns the URL path that opens a lecture's overview. For a lecture that does not come with the app, the path contains the whole
 * lecture in compressed form. The path of a teacher's assignment works only in this tab, so that a URL from the address
 * bar cannot give the answers away.
 */
export function formatLecturePath(lecture: LectureDocument): string {
  if (isOwnAssignment(lecture)) return `/${USER_LECTURE_ID}`
  return `/${findIncludedLectureName(lecture) ?? `${USER_LECTURE_ID}/~${compressForUrl(lectureToJsonValue(lecture))}`}`
}

/** Removes the speaker notes, including those in the key steps of embedded scenarios. */
export function withoutSpeakerNotes(lecture: LectureDocument): LectureDocument {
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

const describeCopyWithoutNotes = (lecture: LectureDocument): string =>
  `a copy of “${formatTitleOrUntitled(lecture)}” without the speaker notes`

/** Every link to the single file gives access to all that the file contains. */
const hasNotesInsideFile = (lecture: LectureDocument): boolean =>
  findIncludedLectureName(lecture) === FILE_LECTURE_NAME &&
  serializeLecture(lecture) !== serializeLecture(withoutSpeakerNotes(lecture))

/** Copies the students' link to a lecture. If no link is suitable, offers a file instead. */
export function copyLectureLink(lecture: LectureDocument, suffix = ''): void {
  if (isOwnAssignment(lecture)) {
    void prepareHandOut(lecture).then((prepared) => copyStudentLink(lecture, prepared))
    return
  }
  // A lecture that comes with the app is open to every visitor, and its link has only its name.
  const isIncluded = findIncludedLectureName(lecture) !== undefined
  const path = formatLecturePath(isIncluded ? lecture : withoutSpeakerNotes(lecture)) + suffix
  const download = () => void downloadLectureAsHtml(lecture, suffix)
  const offerFile = (reason: string) =>
    void showErrorNotice(reason, ['Give your students a file instead.'], offerDownload(download))
  if (path.length > MAX_LINK_LENGTH) return offerFile('This lecture is too large for a link')
  if (!IS_OPENED_FROM_DISK && hasNotesInsideFile(lecture)) return offerFile('A link would show your speaker notes')
  const description = isIncluded ? `“${formatTitleOrUntitled(lecture)}”` : describeCopyWithoutNotes(lecture)
  void copyToClipboardAndNotify('link', toAbsoluteLink(path), description, download)
}

/** Downloads the whole app with the students' version of a lecture or an assignment. `suffix` names its first screen. */
export async function downloadLectureAsHtml(lecture: LectureDocument, suffix = ''): Promise<void> {
  if (lecture.assignment && !isStudentCopy(lecture))
    return downloadAssignmentAsHtml(lecture, await prepareHandOut(lecture))
  const content = {
    title: formatTitleOrUntitled(lecture),
    lecture: lectureToJsonValue(withoutSpeakerNotes(lecture)),
    startPath: suffix ? `/${FILE_LECTURE_NAME}${suffix}` : undefined,
  }
  await downloadSingleFile(content, describeCopyWithoutNotes(lecture))
}
