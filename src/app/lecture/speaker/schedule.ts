import {
  type LectureDocument,
  type LectureScreen,
  type LectureSection,
  listLectureScreens,
} from '../../../engine/lecture/lecture.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { listExtendedStops } from '../lectureCore.ts'
import { countScreensBefore } from '../lectureScreens.ts'

export const MINUTE_ms = 60_000

/** At this pace, a lecture of 90 screens, the limit for a built-in lecture, fits into a 90-minute class. */
export const MINUTES_PER_LECTURE_SCREEN = 1

/** Estimates how many minutes it takes to present some sections, including their title screens. */
export function estimateLectureMinutes(sections: readonly LectureSection[]): number {
  return listLectureScreens({ sections }).length * MINUTES_PER_LECTURE_SCREEN
}

export const DEFAULT_CLASS_MINUTES = 90

/** A lecture with a core states its lengths, so the chosen length is the plan. Anything else fills a class. */
export const suggestPlannedMinutes = (lecture: LectureDocument | undefined): number =>
  (lecture && listExtendedStops(lecture).length > 0 && estimateLectureMinutes(lecture.sections)) ||
  DEFAULT_CLASS_MINUTES

/** The progress through a lecture, counted in screens. */
export interface LectureProgressInScreens {
  readonly done: number
  readonly all: number
}

/** Returns the completed and total screens of a lecture. The current screen does not count as completed. */
export function computeProgressInScreens(lecture: LectureDocument, screen: LectureScreen): LectureProgressInScreens {
  return { done: countScreensBefore(lecture, screen), all: listLectureScreens(lecture).length }
}

/**
 * Returns how far the speaker is ahead of schedule in milliseconds (negative when behind). The planned time is divided
 * equally among the screens that remained when the timer started.
 *
 * @param doneAtStart the screens completed when the timer started, because a lecture may resume in the middle.
 */
export function computeTimeAheadOfSchedule(
  elapsed_ms: number,
  planned_ms: number,
  { done, all }: LectureProgressInScreens,
  doneAtStart: number,
): number {
  if (all <= doneAtStart) return 0
  return (planned_ms * Math.max(0, done - doneAtStart)) / (all - doneAtStart) - elapsed_ms
}

/** Returns a text such as "3 minutes behind schedule". A difference of less than a minute counts as on schedule. */
export function formatTimeAheadOfSchedule(ahead_ms: number): string {
  const minutes = Math.trunc(ahead_ms / MINUTE_ms)
  if (minutes === 0) return 'On schedule'
  const count = Math.abs(minutes)
  return `${formatCount(count, 'minute')} ${minutes > 0 ? 'ahead of' : 'behind'} schedule`
}

/** Formats a duration as minutes and seconds, such as "75:04". */
export function formatElapsedTime(elapsed_ms: number): string {
  const seconds = Math.max(0, Math.floor(elapsed_ms / 1000))
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

/** Formats a timestamp as local hours and minutes, such as "09:05". */
export function formatTimeOfDay(moment_ms: number): string {
  const date = new Date(moment_ms)
  return [date.getHours(), date.getMinutes()].map((part) => String(part).padStart(2, '0')).join(':')
}
