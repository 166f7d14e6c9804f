import { create } from 'zustand'
import type { BuilderRules } from '../../scene/builder/builderRules.ts'
import type { ClockMoment, ClockSchedule } from '../../scene/builder/clockSchedule.ts'

interface ClockState {
  /** Undefined unless "Build your own" is on screen. */
  readonly rules: BuilderRules | undefined
  readonly schedule: ClockSchedule | undefined
  /** Whether the user goes through the run step by step, as in a lesson. */
  readonly isStepping: boolean
  readonly isPaused: boolean
  /** The number of open menus and other choices. Each stops the clock, so that its actions still apply. */
  readonly holds: number
  readonly isRunning: boolean
}

/** The clock of "Build your own". */
export const useClock = create<ClockState>()(() => ({
  rules: undefined,
  schedule: undefined,
  isStepping: false,
  isPaused: false,
  holds: 0,
  isRunning: false,
}))

/** Stops the clock until the returned function is called. */
export function holdClock(): () => void {
  useClock.setState(({ holds }) => ({ holds: holds + 1 }))
  return () => useClock.setState(({ holds }) => ({ holds: holds - 1 }))
}

export const isOnClock = ({ schedule, isStepping }: ClockState = useClock.getState()): boolean =>
  schedule !== undefined && !isStepping

interface ClockReading extends ClockMoment {
  readonly schedule: ClockSchedule
  readonly position_ms: number
}

interface ClockReadings {
  /** Changes in every animation frame, so components write it to the DOM without a render. */
  readonly reading: ClockReading | undefined
  /** Follows a few times per second. It is for texts and other changes that make the browser lay out the page. */
  readonly coarseReading: ClockReading | undefined
}

export const NO_READINGS: ClockReadings = { reading: undefined, coarseReading: undefined }

export const clockReading = create<ClockReadings>()(() => NO_READINGS)
