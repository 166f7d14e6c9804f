import { formatCount } from '../../../engine/text/plural.ts'
import { countReachedKeySteps, type PresentationState } from './presentationState.ts'

const MINUTE_ms = 60_000

/** The progress through a lecture, counted in key steps. */
export interface KeyStepProgress {
  readonly done: number
  readonly all: number
}

/**
 * Returns the completed and total key steps of the lecture, or undefined if no lecture is active. A lecture item
 * without key steps counts as one key step.
 *
 * @param countKeySteps returns the number of key steps of the lecture item with the given path.
 */
export function computeKeyStepProgress(
  shown: PresentationState,
  countKeySteps: (path: string) => number,
): KeyStepProgress | undefined {
  if (shown.lecture === undefined) return undefined
  const { stops, at } = shown.lecture
  const counts = stops.map(({ path, beats }) => Math.max(1, beats?.length ?? countKeySteps(path)))
  const sum = (values: readonly number[]) => values.reduce((a, b) => a + b, 0)
  // The current key step does not count as completed.
  const doneInStop = Math.min(Math.max(0, countReachedKeySteps(shown) - 1), counts[at] ?? 0)
  return { done: sum(counts.slice(0, at)) + doneInStop, all: sum(counts) }
}

/**
 * Returns how far the speaker is ahead of schedule in milliseconds (negative when behind). The planned time is divided
 * equally among the key steps that remained when the timer started.
 *
 * @param doneAtStart the key steps completed when the timer started, because a lecture may resume in the middle.
 */
export function computeTimeAheadOfSchedule(
  elapsed_ms: number,
  planned_ms: number,
  { done, all }: KeyStepProgress,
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
