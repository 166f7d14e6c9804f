import { reachedBeats, type Shown } from './shown.ts'

const MINUTE_ms = 60_000

/** How much of a lecture is done, in beats. */
export interface Progress {
  readonly done: number
  readonly all: number
}

/**
 * The beats of the lecture that are passed; undefined where no lecture is given.
 *
 * @param beatsAt how many beats the stop at an address has; a page without any counts as one.
 */
export function progressOf(shown: Shown, beatsAt: (path: string) => number): Progress | undefined {
  if (shown.lecture === undefined) return undefined
  const { stops, at } = shown.lecture
  const counts = stops.map(({ path, beats }) => Math.max(1, beats?.length ?? beatsAt(path)))
  const sum = (some: readonly number[]) => some.reduce((a, b) => a + b, 0)
  // The beat that is spoken about is not over yet.
  const here = Math.min(Math.max(0, reachedBeats(shown) - 1), counts[at] ?? 0)
  return { done: sum(counts.slice(0, at)) + here, all: sum(counts) }
}

/**
 * How far ahead of time one is, in milliseconds, less than 0 when behind: what was to be gone through since the start
 * takes the planned time, each beat as much as another.
 *
 * @param first what was done at the start: a lecture may go on from its middle.
 */
export function aheadBy(elapsed_ms: number, planned_ms: number, { done, all }: Progress, first: number): number {
  if (all <= first) return 0
  return (planned_ms * Math.max(0, done - first)) / (all - first) - elapsed_ms
}

/** Less than a minute is nobody's fault. */
export function aheadWords(ahead_ms: number): string {
  const minutes = Math.trunc(ahead_ms / MINUTE_ms)
  if (minutes === 0) return 'On schedule'
  const count = Math.abs(minutes)
  return `${count} ${count === 1 ? 'minute' : 'minutes'} ${minutes > 0 ? 'ahead of' : 'behind'} schedule`
}

/** A time as on a stopwatch: minutes, however many, and seconds. */
export function stopwatch(elapsed_ms: number): string {
  const seconds = Math.max(0, Math.floor(elapsed_ms / 1000))
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`
}

/** The time of day, in hours and minutes. */
export function timeOfDay(moment_ms: number): string {
  const date = new Date(moment_ms)
  return [date.getHours(), date.getMinutes()].map((part) => String(part).padStart(2, '0')).join(':')
}
