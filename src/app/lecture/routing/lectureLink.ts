import { isStudentCopy, type LectureDocument } from '../../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { showErrorNotice, showInfoNotice, useNotices } from '../../../store/notices.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import type { PageRoute } from '../../../store/view.ts'
import { copyStudentLink, downloadAssignmentAsHtml, prepareHandOut } from '../../assignments/teacher/handOut.ts'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import { toAbsoluteLink } from '../../routing/currentLink.ts'
import { copyToClipboardAndNotify, HAS_NOTES_INSIDE_FILE, offerDownload } from '../../routing/shareLinks.ts'
import { downloadSingleFile } from '../../standalone/downloadSingleFile.ts'
import { FILE_LECTURE_NAME } from '../../standalone/singleFileHtml.ts'
import { formatTitleOrUntitled } from '../editor/draftList.ts'
import { packLecture } from '../lectureFiles.ts'
import { findIncludedLectureName } from '../lectureOfFile.ts'
import { withoutSpeakerNotes } from '../speakerNotes.ts'
import { formatScreenSuffix } from './screenPaths.ts'
import { createLectureIdWithPdfs, findShareableLectureId } from './shareableLectureId.ts'

const describeCopyWithoutNotes = (lecture: LectureDocument): string =>
  `a copy of “${formatTitleOrUntitled(lecture)}” without the speaker notes${listPdfFiles(lecture).length > 0 ? ' and the skipped pages' : ''}`

/** Copies the students' link to a lecture. If no link is suitable, offers a file instead. */
export function copyLectureLink(lecture: LectureDocument, suffix = ''): void {
  if (isOwnAssignment(lecture)) {
    void prepareHandOut(lecture).then((prepared) => copyStudentLink(lecture, prepared))
    return
  }
  const id = findShareableLectureId(lecture)
  if (id !== undefined || listPdfFiles(lecture).length === 0) return copyLinkWithId(lecture, id, suffix)
  const progressId = showInfoNotice('Preparing the link…', [], { isPersistent: true })
  void createLectureIdWithPdfs(lecture)
    .then(
      (packedId) => copyLinkWithId(lecture, packedId, suffix),
      (error) => showErrorNotice('Could not create the link', [thrownErrorMessage(error)]),
    )
    .finally(() => useNotices.getState().dismiss(progressId))
}

function copyLinkWithId(lecture: LectureDocument, id: string | undefined, suffix: string): void {
  const download = () => void downloadLectureAsHtml(lecture, suffix)
  if (id === undefined || `/${id}${suffix}`.length > MAX_LINK_LENGTH) {
    const lines = ['Give your students a file instead.']
    return void showErrorNotice('This lecture is too large for a link', lines, offerDownload(download))
  }
  // A lecture that comes with the app is open to every visitor, and its link has only its name.
  const isPublic = findIncludedLectureName(lecture) !== undefined && !HAS_NOTES_INSIDE_FILE
  const description = isPublic ? `“${formatTitleOrUntitled(lecture)}”` : describeCopyWithoutNotes(lecture)
  void copyToClipboardAndNotify('link', toAbsoluteLink(`/${id}${suffix}`), description, download)
}

/** Copies the students' link to an overview, or to a screen that has no figure. */
export function copyLinkToLecturePage(page: Extract<PageRoute, { kind: 'lecture' | 'section' }>): void {
  copyLectureLink(page.lecture, page.kind === 'section' ? formatScreenSuffix(page.lecture, page.screen, false) : '')
}

/** Downloads the whole app with the students' version of a lecture or an assignment. `suffix` names its first screen. */
export async function downloadLectureAsHtml(lecture: LectureDocument, suffix = ''): Promise<void> {
  if (lecture.assignment && !isStudentCopy(lecture))
    return downloadAssignmentAsHtml(lecture, await prepareHandOut(lecture))
  const content = {
    title: formatTitleOrUntitled(lecture),
    startPath: suffix ? `/${FILE_LECTURE_NAME}${suffix}` : undefined,
  }
  await downloadSingleFile(content, describeCopyWithoutNotes(lecture), () => packLecture(withoutSpeakerNotes(lecture)))
}
