import {
  type LectureDocument,
  type LectureScreen,
  type LectureStop,
  listLectureScreens,
  withScreenPart,
} from '../../engine/lecture/lecture.ts'
import type { LectureKeyStep } from '../../engine/lecture/lectureKeyStep.ts'
import { listPartsOfSection, type ScreenPart } from '../../engine/lecture/screenParts.ts'
import { findLectureStopOfScreen } from './lectureStore.ts'

export function findKeyStepOfScreen(lecture: LectureDocument, screen: LectureScreen): LectureKeyStep | undefined {
  return screen.stop === undefined ? undefined : findLectureStopOfScreen(lecture, screen)?.beats[screen.keyStep]
}

/** Lists the parts of a screen's key step. The title screen of a section has none. */
export function listPartsOfScreen(lecture: LectureDocument, screen: LectureScreen): readonly ScreenPart[] {
  const stops = lecture.sections[screen.section]?.stops
  return (stops && screen.stop !== undefined && listPartsOfSection(stops)[screen.stop]?.[screen.keyStep]) || []
}

export const findPartOfScreen = (lecture: LectureDocument, screen: LectureScreen): ScreenPart | undefined =>
  listPartsOfScreen(lecture, screen)[screen.part ?? 0]

export function lectureHasScreen(lecture: LectureDocument, screen: LectureScreen): boolean {
  return (
    (screen.stop === undefined ? lecture.sections[screen.section] : findPartOfScreen(lecture, screen)) !== undefined
  )
}

/** Orders two screens of a lecture. A section's title screen comes before its stops. */
function compareScreens(a: LectureScreen, b: LectureScreen): number {
  return (
    a.section - b.section ||
    (a.stop ?? -1) - (b.stop ?? -1) ||
    (a.keyStep ?? 0) - (b.keyStep ?? 0) ||
    (a.part ?? 0) - (b.part ?? 0)
  )
}

/**
 * Counts the screens that are presented before `screen`, without those of optional stops. `screen` itself may belong to
 * an optional stop.
 */
export function countScreensBefore(lecture: LectureDocument, screen: LectureScreen): number {
  return listLectureScreens(lecture).filter((other) => compareScreens(other, screen) < 0).length
}

/**
 * Returns the screen after (1) or before (-1) a screen. An optional stop is shown to its end once it is open, and the
 * lecture then continues with the stops that are not optional.
 */
export function findAdjacentScreen(
  lecture: LectureDocument,
  screen: LectureScreen,
  direction: -1 | 1,
): LectureScreen | undefined {
  const part = (screen.part ?? 0) + direction
  if (listPartsOfScreen(lecture, screen)[part] !== undefined) return withScreenPart(screen, part)
  return findScreenOutsideKeyStep(lecture, screen, direction)
}

/** Like `findAdjacentScreen`, but skips the other parts of the screen's key step. */
export function findScreenOutsideKeyStep(
  lecture: LectureDocument,
  screen: LectureScreen,
  direction: -1 | 1,
): LectureScreen | undefined {
  const inStop = screen.stop === undefined ? screen : { ...screen, keyStep: screen.keyStep + direction }
  const { length } = listPartsOfScreen(lecture, inStop)
  if (length === 0) return findScreenOutsideCurrentStop(lecture, screen, direction)
  return withScreenPart(inStop, direction > 0 ? 0 : length - 1)
}

/** Returns the nearest screen after (1) or before (-1) the stop that contains `screen`. Optional stops are skipped. */
export function findScreenOutsideCurrentStop(
  lecture: LectureDocument,
  screen: LectureScreen,
  direction: -1 | 1,
): LectureScreen | undefined {
  const beyond = listLectureScreens(lecture).filter(
    (other) =>
      compareScreens(other, screen) * direction > 0 && (other.section !== screen.section || other.stop !== screen.stop),
  )
  return beyond.at(direction > 0 ? 0 : -1)
}

/** Returns "Section · Stop title", or the lecture's title for the title screen of a section. */
export function formatLectureBreadcrumb(lecture: LectureDocument, screen: LectureScreen): string {
  const stop = findLectureStopOfScreen(lecture, screen)
  if (stop === undefined) return lecture.title
  return `${lecture.sections[screen.section]?.title} · ${stop.title}${screen.part ? ' (continued)' : ''}`
}

/** Returns a copy of the lecture in which some of its stops are included in the presentation or left out of it. */
export function withStopsIncluded(
  lecture: LectureDocument,
  stops: readonly LectureStop[],
  isIncluded: boolean,
): LectureDocument {
  const sections = lecture.sections.map((section) => ({
    ...section,
    stops: section.stops.map((stop) => {
      if (!stops.includes(stop)) return stop
      const { optional: _, ...included } = stop
      return isIncluded ? included : { ...included, optional: true }
    }),
  }))
  return { ...lecture, sections }
}

export const withLectureStopIncluded = (
  lecture: LectureDocument,
  section: number,
  stop: number,
  isIncluded: boolean,
): LectureDocument =>
  withStopsIncluded(lecture, lecture.sections[section]?.stops.slice(stop, stop + 1) ?? [], isIncluded)
