import { isStudentCopy, type LectureDocument, type LectureScreen } from '../../../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../../engine/lecture/lectureSchema.ts'
import { formatErrorLines } from '../../../engine/scenario/createExpectedGotError.ts'
import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, useNotices } from '../../../store/notices.ts'
import { switchSteppingMode } from '../../../store/player/player.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { decompressFromUrl } from '../../../store/url/urlCompression.ts'
import type { PageRoute } from '../../../store/view.ts'
import { readStudentId } from '../../assignments/student/studentWork.ts'
import type { LinkOpeningError } from '../../routing/linkTarget.ts'
import { navigateToPath } from '../../routing/openPath.ts'
import type { LecturePathOpening } from '../../routing/UrlPathOpener.ts'
import { FILE_LECTURE_NAME } from '../../standalone/singleFileHtml.ts'
import { loadLectureOfFile } from '../lectureOfFile.ts'
import { isInLecture, USER_LECTURE_ID, useLecture } from '../lectureStore.ts'
import { loadBuiltInLecture, parseLectureFileText, showLectureWarnings, showNoticeOnPage } from '../loadLecture.ts'
import { loadScenarioOfLectureStop } from '../loadScenarioOfLectureStop.ts'
import { showScreenOfOpenLecture } from '../showScreenOfOpenLecture.ts'
import { findUnseenQuestionScreen } from '../study/protectAnswers.ts'
import { findScreenToContinue, startStudying } from '../study/studyLecture.ts'
import { syncLectureWithPage } from '../syncLectureWithPage.ts'
import { formatLecturePath } from './lectureLink.ts'
import { findScreenOfPath, parseLecturePath } from './screenPaths.ts'

const LINK_PROBLEMS = {
  truncated: 'The link is incomplete.',
  invalid: 'The link is damaged.',
  tooLarge: 'The link holds too much data.',
} as const

const refuseLink = (...lines: string[]): LinkOpeningError => ({
  title: 'Could not open the lecture in this link',
  lines: [...lines, 'Copy the whole link again, or ask the sender for the lecture file.'],
})

/**
 * Opens a lecture's URL path. `/lecture` is the user's own lecture that is open in this tab. Shows a screen itself, and
 * returns the overview or an error for the caller to show.
 */
export async function openLecturePath(
  path: string,
  { isCurrent, openView }: LecturePathOpening,
): Promise<PageRoute | LinkOpeningError | undefined> {
  syncLectureWithPage()
  if (path.length > MAX_LINK_LENGTH) return refuseLink(LINK_PROBLEMS.tooLarge)
  const parsed = parseLecturePath(path)
  const { name } = parsed
  const open = useLecture.getState()
  const isOpen = open.id === name || (name === USER_LECTURE_ID && open.id.startsWith(`${USER_LECTURE_ID}/`))
  const id = isOpen ? open.id : name
  const lecture = (isOpen ? open.lecture : undefined) ?? (await loadLectureByName(name))
  if ('lines' in lecture) return lecture
  if (!isCurrent()) return undefined
  const isAssignment = isStudentCopy(lecture)
  if (isAssignment && (parsed.target === undefined || readStudentId(lecture.id) === undefined))
    return { kind: 'lecture', id, lecture }
  const isStudying = parsed.isStudying || isAssignment
  // An assignment shows the student's saved answer, and a link must not replace that answer.
  const changedView = isAssignment ? undefined : parsed.changedView
  const namesScreen = (parsed.target ?? parsed.position) !== undefined
  const screen = namesScreen ? findScreenOfPath(lecture, parsed) : isStudying && findScreenToContinue(id, lecture)
  if (!screen) {
    if (namesScreen) showNoticeOnPage(notifyScreenMissing, (page) => page?.kind === 'lecture' && page.id === id)
    return { kind: 'lecture', id, lecture }
  }
  useNotices.getState().clearPageNotices()
  if (isStudying) startStudying(id, lecture)
  else useLecture.setState({ id, lecture, isStudying: false })
  if (changedView === undefined || findUnseenQuestionScreen(screen)) await showScreenOfOpenLecture(screen)
  else await showChangedScreen(screen, changedView, openView)
  return undefined
}

const notifyScreenMissing = (): void =>
  void showErrorNotice(
    'This lecture has no such screen',
    ['The link may be incomplete, or its stop may have been removed. Choose a stop below.'],
    NOTICE_UNTIL_PAGE_CHANGES,
  )

async function showChangedScreen(screen: LectureScreen, view: string, openView: LecturePathOpening['openView']) {
  useLecture.setState({ screen, isActive: true, isLoading: true })
  await openView(view)
  if (useLecture.getState().screen !== screen) return
  useLecture.setState({ isLoading: false })
  // The lecture has its own key steps, so the default mode of the run does not apply.
  if (isInLecture() && !view.includes('/all-messages')) switchSteppingMode('keySteps')
}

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
  const read = await parseLectureFileText(JSON.stringify(value))
  return read.ok ? read.lecture : refuseLink(...formatErrorLines(read.errors))
}

/** Makes a lecture the open lecture of this tab, and shows its overview at the URL path `id`. */
export function openLectureOverview(id: string, lecture: LectureDocument): void {
  syncLectureWithPage()
  useLecture.setState({ id, lecture, screen: undefined, isActive: false })
  navigateToPath(`/${id}`)
}

/** Opens the overview of a lecture file. Returns the validation errors, or an empty list if the file is valid. */
export async function openLectureFile(text: string, isCurrent: () => boolean): Promise<readonly string[]> {
  const read = await parseLectureFileText(text)
  if (!read.ok) return formatErrorLines(read.errors)
  if (!isCurrent()) return []
  // A URL that holds the lecture stays valid in the browser's history after another lecture is opened.
  const link = formatLecturePath(read.lecture)
  const id = link.length <= MAX_LINK_LENGTH ? link.slice(1) : USER_LECTURE_ID
  openLectureOverview(id, read.lecture)
  showLectureWarnings(read.warnings, (page) => page?.kind === 'lecture' && page.id === id)
  return []
}
