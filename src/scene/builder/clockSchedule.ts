// A message takes milliseconds and a timeout takes seconds, so no single speed shows both. The schedule gives each step
// a position, which is its time of playback at speed 1. The simulated times stay as they are.
import { bisectRight } from 'd3-array'
import type { Microseconds } from '../../engine/kernel/time.ts'
import type { Recording } from '../../engine/record/recording.ts'
import { isRoutineStep, type MessageRecord } from '../../engine/record/step.ts'

/** The playback time of a message that the user follows. */
const DEFAULT_MESSAGE_ms = 450
/** The playback time of a wait in which nothing happens any more. */
const IDLE_WAIT_ms = 300
/** A run can end with minutes of heartbeats that change nothing. They take at most this long. */
const ROUTINE_ENDING_ms = 1500
/** After an action, playback keeps its pace for `full`. It then speeds up as needed, to end within `max`. */
const AFTER_ACTION_ms = { full: 12_000, max: 22_000 } as const
/** Simultaneous steps still need different positions, so that the clock can stop between them. */
const MIN_STEP_ms = 0.001

/** A step with a time between that step and the next. */
export interface ClockMoment {
  readonly step: number
  readonly time_us: Microseconds
}

/** A wait that the user watches for a fixed time. */
export interface WatchedWait {
  readonly startStep: number
  readonly endStep: number
  readonly duration_ms: number
}

interface Pace {
  /** Simulated seconds per second. */
  readonly rate: number
  readonly messagePlayback_ms?: number | undefined
  isFollowed(message: MessageRecord): boolean
  readonly watchedWaits?: readonly WatchedWait[] | undefined
  /** The steps at which the user has acted. */
  readonly actionSteps: readonly number[]
}

const timeOfStep = (recording: Recording, step: number): Microseconds => recording.step(step)?.time_us ?? 0

/** Returns the playback time from each step to the next. */
function measureGaps(
  recording: Recording,
  { rate, isFollowed, messagePlayback_ms = DEFAULT_MESSAGE_ms, watchedWaits = [] }: Pace,
): Float64Array {
  const msPerMicrosecond = new Float64Array(recording.length).fill(1 / (1000 * rate))
  for (const message of recording.messages) {
    const { sentStep, endStep, sentAt_us } = message
    const flight_us = timeOfStep(recording, endStep) - sentAt_us
    if (endStep > recording.length || flight_us <= 0 || !isFollowed(message)) continue
    for (let step = sentStep; step < endStep; step++)
      msPerMicrosecond[step] = Math.max(msPerMicrosecond[step] as number, messagePlayback_ms / flight_us)
  }
  for (const { startStep, endStep, duration_ms } of watchedWaits) {
    const wait_us = Math.max(1, timeOfStep(recording, endStep) - timeOfStep(recording, startStep))
    for (let step = startStep; step < endStep; step++)
      msPerMicrosecond[step] = Math.max(msPerMicrosecond[step] as number, duration_ms / wait_us)
  }
  const gaps = msPerMicrosecond.map((ms, step) => ms * (timeOfStep(recording, step + 1) - timeOfStep(recording, step)))
  for (const { kind, index } of recording.steps)
    if (kind === 'advance') shorten(gaps.subarray(recording.stopBefore(index), index), 0, IDLE_WAIT_ms)
  const last = recording.step(recording.length)
  const endOfSlowMotion = msPerMicrosecond.findLastIndex((ms) => ms > 1 / (1000 * rate)) + 1
  if (last && isRoutineStep(last))
    shorten(gaps.subarray(Math.max(recording.stopBefore(last.index), endOfSlowMotion)), 0, ROUTINE_ENDING_ms)
  return gaps
}

/** Shortens the part of the gaps after `kept_ms`, so that all of them take at most `max_ms`. */
function shorten(gaps: Float64Array, kept_ms: number, max_ms: number): void {
  const total_ms = gaps.reduce((sum, gap) => sum + gap, 0)
  if (total_ms <= max_ms) return
  const factor = (max_ms - kept_ms) / (total_ms - kept_ms)
  let left_ms = kept_ms
  gaps.forEach((gap, i) => {
    const kept = Math.min(gap, left_ms)
    left_ms -= kept
    gaps[i] = kept + (gap - kept) * factor
  })
}

/** Converts between the moments of a recording and their positions. */
export class ClockSchedule {
  readonly recording: Recording
  readonly #positions_ms: number[] = [0]

  constructor(recording: Recording, pace: Pace) {
    this.recording = recording
    const gaps = measureGaps(recording, pace)
    const bounds = [0, ...pace.actionSteps]
    for (const [i, start] of bounds.entries())
      shorten(gaps.subarray(start, bounds[i + 1]), AFTER_ACTION_ms.full, AFTER_ACTION_ms.max)
    for (const gap of gaps) this.#positions_ms.push(this.end_ms + Math.max(gap, MIN_STEP_ms))
  }

  get end_ms(): number {
    return this.#positions_ms.at(-1) as number
  }

  positionOfStep(step: number): number {
    return this.#positions_ms[step] ?? this.end_ms
  }

  momentAt(position_ms: number): ClockMoment {
    const step = Math.max(0, bisectRight(this.#positions_ms, position_ms) - 1)
    const [from_ms, to_ms] = [this.positionOfStep(step), this.positionOfStep(step + 1)]
    const from_us = timeOfStep(this.recording, step)
    if (to_ms === from_ms) return { step, time_us: from_us }
    const share = (position_ms - from_ms) / (to_ms - from_ms)
    return { step, time_us: from_us + Math.floor(share * (timeOfStep(this.recording, step + 1) - from_us)) }
  }
}
