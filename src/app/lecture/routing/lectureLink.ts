import { isStudentCopy, type LectureDocument, type LectureScreen } from '../../../engine/lecture/lecture.ts'
import { listPdfFiles } from '../../../engine/lecture/lecturePdfs.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { showErrorNotice } from '../../../store/notices.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import type { PageRoute } from '../../../store/view.ts'
import { withProgressNotice } from '../../../store/withProgressNotice.ts'
import { copyStudentLink, downloadAssignmentAsHtml, prepareHandOut } from '../../assignments/teacher/handOut.ts'
import { isOwnAssignment } from '../../assignments/teacher/isOwnAssignment.ts'
import { toAbsoluteLink } from '../../routing/currentLink.ts'
import { copyToClipboardAndNotify, HAS_NOTES_INSIDE_FILE, offerDownload } from '../../routing/shareLinks.ts'
import { downloadSingleFile } from '../../standalone/downloadSingleFile.ts'
import { FILE_LECTURE_NAME } from '../../standalone/singleFileHtml.ts'
import { formatTitleOrUntitled } from '../editor/draftList.ts'
import { packStudentLecture } from '../lectureFiles.ts'
import { findIncludedLectureName } from '../lectureOfFile.ts'
import { findLectureStopOfScreen } from '../lectureStore.ts'
import { describeLeftOutParts } from '../leftOutParts.ts'
import { formatScreenSuffix } from './screenPaths.ts'
import { createLectureIdWithPdfs, findShareableLectureId } from './shareableLectureId.ts'

const describeCopy = (lecture: LectureDocument): string => `a copy of “${formatTitleOrUntitled(lecture)}”`

/** Copies the students' link to a lecture. If no link is suitable, offers a file instead. */
export function copyLectureLink(lecture: LectureDocument, suffix = ''): void {
  if (isOwnAssignment(lecture)) {
    void prepareHandOut(lecture).then((prepared) => copyStudentLink(lecture, prepared))
    return
  }
  const id = findShareableLectureId(lecture)
  if (id !== undefined || listPdfFiles(lecture).length === 0) return copyLinkWithId(lecture, id, suffix)
  withProgressNotice('Preparing the link…', async (progress) => {
    const packedId = await createLectureIdWithPdfs(lecture, progress)
    if (!progress.signal.aborted) copyLinkWithId(lecture, packedId, suffix)
  }).catch((error) => showErrorNotice('Could not create the link', [thrownErrorMessage(error)]))
}

function copyLinkWithId(lecture: LectureDocument, id: string | undefined, suffix: string): void {
  const download = () => void downloadLectureAsHtml(lecture, suffix)
  if (id === undefined || `/${id}${suffix}`.length > MAX_LINK_LENGTH) {
    const lines = ['Give your students a file instead.']
    return void showErrorNotice('This lecture is too large for a link', lines, offerDownload(download))
  }
  // A lecture that comes with the app is open to every visitor, and its link has only its name.
  const isPublic = findIncludedLectureName(lecture) !== undefined && !HAS_NOTES_INSIDE_FILE
  const description = isPublic ? `“${formatTitleOrUntitled(lecture)}”` : describeCopy(lecture)
  const leftOut = isPublic ? [] : describeLeftOutParts(lecture)
  void copyToClipboardAndNotify('link', toAbsoluteLink(`/${id}${suffix}`), description, download, leftOut)
}

/** Students do not get an unticked stop, so its link opens the overview. */
export function copyLinkToScreen(lecture: LectureDocument, screen: LectureScreen, isStudying: boolean): void {
  const isLeftOut = findLectureStopOfScreen(lecture, screen)?.optional && findIncludedLectureName(lecture) === undefined
  copyLectureLink(lecture, isLeftOut ? '' : formatScreenSuffix(lecture, screen, isStudying))
}

/** Copies the students' link to an overview, or to a screen that has no figure. */
export function copyLinkToLecturePage(page: Extract<PageRoute, { kind: 'lecture' | 'section' }>): void {
  if (page.kind === 'section') copyLinkToScreen(page.lecture, page.screen, false)
  else copyLectureLink(page.lecture)
}

/** Downloads the whole app with the students' version of a lecture or an assignment. `suffix` names its first screen. */
export async function downloadLectureAsHtml(lecture: LectureDocument, suffix = ''): Promise<void> {
  if (lecture.assignment && !isStudentCopy(lecture))
    return downloadAssignmentAsHtml(lecture, await prepareHandOut(lecture))
  const content = {
    title: formatTitleOrUntitled(lecture),
    startPath: suffix ? `/${FILE_LECTURE_NAME}${suffix}` : undefined,
  }
  await downloadSingleFile(content, describeCopy(lecture), {
    leftOut: describeLeftOutParts(lecture),
    loadLecture: (progress) => packStudentLecture(lecture, progress),
  })
}
