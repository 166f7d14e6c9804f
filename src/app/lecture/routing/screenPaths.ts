import { type LectureDocument, type LectureScreen, withScreenPart } from '../../../engine/lecture/lecture.ts'
import { CHANGED_VIEW_SEPARATOR, type LectureScreenPath } from '../../../loading/readLectureScreenPath.ts'
import { MAX_LINK_LENGTH } from '../../../store/url/link.ts'
import { lectureHasScreen } from '../lectureScreens.ts'
import { findLectureStopOfScreen, USER_LECTURE_ID } from '../lectureStore.ts'
import { listStudyStops } from '../study/studyStops.ts'

/** Returns the part of a screen's path that follows the lecture's name, such as `/study/a-ring/2`. */
export function formatScreenSuffix(lecture: LectureDocument, screen: LectureScreen, isStudying: boolean): string {
  const stop = findLectureStopOfScreen(lecture, screen)
  const mode = isStudying && stop ? 'study' : 'screen'
  const part = screen.part && !isStudying ? `-${screen.part + 1}` : ''
  const number = screen.keyStep || part ? `/${(screen.keyStep ?? 0) + 1}${part}` : ''
  return `/${mode}/${(stop ?? lecture.sections[screen.section])?.id}${number}`
}

/** Returns the URL path of a screen. If the user’s lecture is too long for a URL, the path works only in this tab. */
export function formatScreenPath(
  { id, lecture, isStudying }: { id: string; lecture: LectureDocument; isStudying: boolean },
  screen: LectureScreen,
  changedView = '',
): string {
  const suffix = formatScreenSuffix(lecture, screen, isStudying)
  const findShortEnough = (end: string) =>
    [id, id.split('/')[0]].map((name) => `/${name}${end}`).find(({ length }) => length <= MAX_LINK_LENGTH)
  return (
    (changedView && findShortEnough(suffix + CHANGED_VIEW_SEPARATOR + changedView)) ||
    (findShortEnough(suffix) as string)
  )
}

/** Returns the part of a URL path that names the lecture: the path of its overview, without the first slash. */
export const parseLectureName = (path: string): string =>
  new RegExp(`^/(${USER_LECTURE_ID}/~[^/]*|[^/]*)`).exec(path)?.[1] ?? ''

/** Returns undefined if the lecture has no such screen. */
export function findScreenOfPath(lecture: LectureDocument, path: LectureScreenPath): LectureScreen | undefined {
  const { target, keyStep, part = 0 } = path
  for (const [section, { id, stops }] of lecture.sections.entries()) {
    if (id === target) return path.isStudying ? findFirstStudyScreen(lecture, section) : { section }
    const screen = { section, stop: stops.findIndex((stop) => stop.id === target), keyStep }
    // The author may have shortened the text since the link was made.
    const found = [withScreenPart(screen, part), screen].find((other) => lectureHasScreen(lecture, other))
    if (found) return found
  }
  return undefined
}

const findFirstStudyScreen = (lecture: LectureDocument, section: number) =>
  listStudyStops(lecture).find(({ screen }) => screen.section === section)?.screen
