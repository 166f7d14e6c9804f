import type { Frame } from '../../engine/record/frame.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep } from '../../engine/record/step.ts'
import { createRecordingScanner } from './recordingScanner.ts'
import type { TimeChartBar } from './timeChartRows.ts'

export type TimeChartStatus = Pick<TimeChartBar, 'look' | 'labels'>
type Change = TimeChartStatus & { index: number; time_us: number }

/**
 * Returns a function that turns the history of each row's status into bars. A bar ends when the first label changes, and
 * a status without labels has no bar. By default, times count from the first status.
 */
export function createStatusBarScanner<State>(
  statusesOf: (frame: Frame<State>) => [string, TimeChartStatus][],
  { startsAtZero = false, includesRoutineSteps = false } = {},
) {
  const scan = createRecordingScanner<State, Map<string, Change[]>>(
    () => new Map(),
    (step, rows, recording) => {
      if (!includesRoutineSteps && isRoutineStep(step)) return
      for (const [row, status] of statusesOf(recording.frame(step.index))) {
        const changes = rows.get(row) ?? []
        if (changes.at(-1)?.labels[0] === status.labels[0]) continue
        rows.set(row, [...changes, { ...status, index: step.index, time_us: step.time_us }])
      }
    },
  )
  return ({ cursor, now_us }: Frame<State>, recording: Recording<State>) => {
    const all = scan(recording, cursor)
    const start_us = startsAtZero ? 0 : Math.min(now_us, [...all.values()][0]?.[0]?.time_us ?? now_us)
    const toSeconds = (time_us = now_us) => (time_us - start_us) / 1e6
    const barsOf = (row: string): TimeChartBar[] =>
      (all.get(row) ?? [])
        .filter(({ index }) => index <= cursor)
        .map((change, i, past) => ({
          ...change,
          from_s: toSeconds(change.time_us),
          to_s: toSeconds(past[i + 1]?.time_us),
        }))
        .filter(({ labels }) => labels.length > 0)
    return { barsOf, toSeconds, now_s: toSeconds() }
  }
}
