import type { LoadedRun } from '../session/openRun.ts'
import { findMessageDeliveredOrLostAtStep } from './keyStepDisplay.ts'
import { keyStepsOfRun } from './keySteps.ts'
import { selectMainMoves, selectMovesOfStep } from './mainMoves.ts'
import { scheduleMoves } from './moveSchedule.ts'
import type { ScheduledMove } from './stepAnimation.ts'
import { getEarliestStepToRewindTo, listStepsVisitedInKeyStepMode, type SteppingMode } from './stops.ts'

/** The duration of each of the three phases of a single step, at speed 1. */
const STEP_PHASE_ms = 370
/** The longest duration of all moves from one key step to the next, at speed 1. */
const BETWEEN_KEY_STEPS_ms = 1800

/** Returns the step that the figure draws at `step`. A key step can show its message just before the arrival. */
export function findDrawnStep(opened: LoadedRun, step: number, mode: SteppingMode): number {
  const isInFlight =
    mode === 'keySteps' && keyStepsOfRun(opened).find((keyStep) => keyStep.step === step)?.definition.in_flight
  return isInFlight && findMessageDeliveredOrLostAtStep(opened, step) ? step - 1 : step
}

/** Returns the key step before or after the cursor. Returns undefined if there is none, and in All messages mode. */
export function findAdjacentKeyStep(opened: LoadedRun, direction: -1 | 1, mode: SteppingMode): number | undefined {
  if (mode === 'events') return undefined
  const steps = listStepsVisitedInKeyStepMode(opened)
  return direction > 0 ? steps.find((step) => step > opened.cursor) : steps.findLast((step) => step < opened.cursor)
}

/** Returns the step that the Back button leads to. */
export const findPreviousStop = (opened: LoadedRun, mode: SteppingMode): number =>
  findAdjacentKeyStep(opened, -1, mode) ??
  Math.max(getEarliestStepToRewindTo(opened, mode), opened.recording.stopBefore(opened.cursor))

/** Plans the animation from the cursor to the next step that the user sees. */
export function planMovesToStep({ recording, cursor: from }: LoadedRun, to: number): ScheduledMove[] {
  return scheduleMoves(recording, selectMovesOfStep(recording, from, to), { from, to, maxMove_ms: STEP_PHASE_ms })
}

/** Plans the main moves from the cursor to a key step. */
export function planMovesToKeyStep(opened: LoadedRun, keyStep: number, mode: SteppingMode): ScheduledMove[] {
  const { recording } = opened
  const [from, to] = [findDrawnStep(opened, opened.cursor, mode), findDrawnStep(opened, keyStep, mode)]
  const moves = selectMainMoves(recording, from, to)
  const schedule = scheduleMoves(recording, moves, { from, to, maxMove_ms: BETWEEN_KEY_STEPS_ms / moves.length })
  // The key step's own frame decides where its messages come to rest.
  return schedule.map((move) => (move.step === to ? { ...move, cursor: keyStep } : move))
}
