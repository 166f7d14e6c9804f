import { isLiveSystemPage, type LectureStop } from './lecture.ts'

/** Rough allowances for reading and thinking. They are not measured. */
const ALLOWANCE_s = { screen: 12, question: 30, task: 75, exploration: 120 } as const

/** Optional stops do not count, because a student skips them. */
export function estimateStudyMinutes(stops: readonly LectureStop[]): number {
  const times_s = stops
    .filter(({ optional }) => !optional)
    .flatMap((stop) =>
      stop.beats.map(({ choices, task }) => {
        if (stop.practice !== undefined || isLiveSystemPage(stop.page)) return ALLOWANCE_s.exploration
        return task ? ALLOWANCE_s.task : choices ? ALLOWANCE_s.question : ALLOWANCE_s.screen
      }),
    )
  return Math.ceil(times_s.reduce((sum, time_s) => sum + time_s, 0) / 60)
}
