import { isLiveSystemPage, type StopFields, type StopSource } from './lecture.ts'
import type { ScreenKind } from './lectureKeyStep.ts'

/** Rough allowances for reading and thinking. They are not measured. */
const ALLOWANCE_s: Record<ScreenKind, number> = { plain: 12, question: 30, answer: 12, task: 75, problem: 120 }
const LIVE_SYSTEM_ALLOWANCE_s = 120

/** Optional stops do not count, because a student skips them. */
export function estimateStudyMinutes(stops: readonly (StopFields & StopSource)[]): number {
  const times_s = stops
    .filter(({ optional }) => !optional)
    .flatMap((stop) =>
      stop.beats.map(({ kind }) => (isLiveSystemPage(stop.page) ? LIVE_SYSTEM_ALLOWANCE_s : ALLOWANCE_s[kind])),
    )
  return Math.ceil(times_s.reduce((sum, time_s) => sum + time_s, 0) / 60)
}
