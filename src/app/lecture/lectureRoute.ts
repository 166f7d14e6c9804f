import type { LectureDocument } from '../../engine/lecture/lecture.ts'
import { LECTURE_LIMITS } from '../../engine/lecture/lectureSchema.ts'
import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import { MAX_LINK_LENGTH } from '../../store/url/link.ts'
import { decompressFromUrl } from '../../store/url/urlCompression.ts'
import type { PageRoute } from '../../store/view.ts'
import type { LinkOpeningError } from '../routing/linkTarget.ts'
import { navigateToPath } from '../routing/openPath.ts'
import { getPathFromUrl } from '../routing/UrlWriter.ts'
import { formatLecturePath } from './lectureLink.ts'
import { lectureHasScreen } from './lectureScreens.ts'
import { findLectureStopOfScreen, USER_LECTURE_ID, useLecture } from './lectureStore.ts'
import { loadBuiltInLecture, parseLectureFileText, showLectureWarnings } from './loadLecture.ts'
import { studyLecture } from './study/studyLecture.ts'
import { syncLectureWithPage } from './syncLectureWithPage.ts'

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
 * Loads the page for a lecture's URL path. `/lecture-1` and `/lecture/~DATA` are overviews, and `/lecture-1/section-2`
 * is a title screen. `/lecture-1/section-2.3.1` is the first screen of a text stop, and `/lecture-1/study/7` starts
 * self-study mode at stop 7. `/lecture` is the user's own lecture that is open in this tab.
 */
export async function loadLectureRoute(path: string): Promise<PageRoute | LinkOpeningError> {
  syncLectureWithPage()
  if (path.length > MAX_LINK_LENGTH) return refuseLink(LINK_PROBLEMS.tooLarge)
  const [, name = path.slice(1), position, study, stopNumber] =
    /^\/(.*)\/(?:section-(\d{1,3}(?:\.\d{1,3}\.\d{1,3})?)|(study)(?:\/(\d{1,3}))?)$/.exec(path) ?? []
  const open = useLecture.getState()
  const isOpen = open.id === name || (name === USER_LECTURE_ID && open.id.startsWith(`${USER_LECTURE_ID}/`))
  const id = isOpen ? open.id : name
  const lecture = (isOpen ? open.lecture : undefined) ?? (await loadLectureByName(name))
  if ('lines' in lecture) return lecture
  const overview: PageRoute = { kind: 'lecture', id, lecture }
  // Studying starts its own navigation, so the caller ignores the overview unless the stop does not exist.
  if (study && getPathFromUrl().startsWith(path))
    await studyLecture(id, lecture, stopNumber ? Number(stopNumber) : undefined)
  const [section = -1, stop, keyStep = 0] = position?.split('.').map((number) => Number(number) - 1) ?? []
  const screen = stop === undefined ? { section } : { section, stop, keyStep }
  const hasNoFigure = stop === undefined || findLectureStopOfScreen(lecture, screen)?.text
  return hasNoFigure && lectureHasScreen(lecture, screen) ? { kind: 'section', id, lecture, screen } : overview
}

async function loadLectureByName(name: string): Promise<LectureDocument | LinkOpeningError> {
  const [id = '', data] = name.split('/')
  try {
    if (id !== USER_LECTURE_ID) return await loadBuiltInLecture(id)
    if (data === undefined) {
      return { title: 'This lecture is not open in this tab', lines: ['Open the lecture file or its link again.'] }
    }
    const unpacked = decompressFromUrl(data.replace(/^~/, ''), LECTURE_LIMITS.characters)
    if (!unpacked.ok) return refuseLink(LINK_PROBLEMS[unpacked.reason])
    const read = await parseLectureFileText(JSON.stringify(unpacked.value))
    return read.ok ? read.lecture : refuseLink(...formatErrorLines(read.errors))
  } catch (error) {
    return { title: 'Could not load the lecture', lines: [thrownErrorMessage(error)], canRetry: true }
  }
}

/** Opens the overview of a lecture file. Returns the validation errors, or an empty list if the file is valid. */
export async function openLectureFile(text: string, isCurrent: () => boolean): Promise<readonly string[]> {
  const read = await parseLectureFileText(text)
  if (!read.ok) return formatErrorLines(read.errors)
  if (!isCurrent()) return []
  syncLectureWithPage()
  // A URL that holds the lecture stays valid in the browser's history after another lecture is opened.
  const link = formatLecturePath(read.lecture)
  const id = link.length <= MAX_LINK_LENGTH ? link.slice(1) : USER_LECTURE_ID
  useLecture.setState({ id, lecture: read.lecture, screen: undefined, isActive: false })
  navigateToPath(`/${id}`)
  showLectureWarnings(read.warnings, (page) => page?.kind === 'lecture' && page.id === id)
  return []
}
